import { expect, it } from "vitest";
import type { ClientEvent } from "../../replica/client.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { AnyEvent } from "../../bus/events.ts";
import { Clients, newClient } from "./clients.ts";
import { Notes } from "./notes.ts";

const [C1] = ["c1"] as readonly string[] as readonly [ProcessId];

function oneClient(): { readonly clients: Clients; readonly emit: (event: AnyEvent) => void } {
  const clients = new Clients(new Notes([]), {
    clients: [newClient(C1)],
    owners: [],
  });
  const emit = (event: AnyEvent): void => {
    const client = clients.draft(C1);
    if (client !== null) clients.add({ id: 1, cause: 0, at: 5, process: C1, incarnation: 1, event }, client, event);
  };
  return { clients, emit };
}

const asked = (request: number): ClientEvent => ({ type: "write-asked", request, value: `v${request}`, member: null });
const done = (request: number): ClientEvent => ({ type: "write-done", request, value: `v${request}` });

it.each(["takeChanges", "all", "state"] as const)("a view published by %s is never mutated", (how) => {
  const { clients, emit } = oneClient();
  emit(asked(1));
  const clientViews = clients[how]();
  const then = structuredClone(clientViews);
  emit(done(1));
  emit(asked(2));
  expect(clientViews).toStrictEqual(then);
  expect(clients.takeChanges()[0]?.requests.map(({ outcome }) => outcome)).toStrictEqual(["done", "pending"]);
});

it("an unchanged list keeps its identity when another field changes", () => {
  const { clients, emit } = oneClient();
  emit(asked(1));
  const [before] = clients.takeChanges();
  emit({ type: "client-step", step: "idle", member: null, request: null });
  const [after] = clients.takeChanges();
  expect(after?.requests).toBe(before?.requests);
});

it("evicts the oldest requests beyond the display limit", () => {
  const { clients, emit } = oneClient();
  for (let request = 1; request <= 25; request += 1) emit(asked(request));
  const writes = clients.takeChanges()[0]?.requests ?? [];
  expect([writes.length, writes[0]?.request, writes.at(-1)?.request]).toStrictEqual([20, 6, 25]);
});
