import { describe, expect, it } from "vitest";
import { present } from "../base/assert.ts";
import { MS, SECOND } from "../base/units.ts";
import type { LabSystem } from "../labs/config.ts";
import { A, B, C, labOf, who } from "../labs/cases/parts.ts";
import { mainThreadOf, moveKey } from "../labs/threads.ts";
import type { ProcessId } from "../bus/command.ts";
import { debug } from "./client-stepping.ts";
import type { DebugRequest } from "./debug-request.ts";
import { labRunConfig } from "./labs.ts";
import { Run } from "./run.ts";
import { ALL_SYSTEMS } from "./systems.ts";

const PARAMS = { ttl: 3 * SECOND, beatEvery: SECOND, work: 100 * MS, writes: [] };
const BETWEEN_REQUESTS = ["begin", "watch", "await", "unwatch", "stop-heartbeat"];
const local = Object.fromEntries([A, B, C].map((id) => [id, BETWEEN_REQUESTS]));

/** Three clients, before any of them has run a step. */
async function restarted({ again = false } = {}, system: LabSystem = "etcd-fair", variant = "mended") {
  const lab = labOf(system, variant, [who(0), who(0), who(0)], { ...PARAMS, again });
  const run = new Run({ seed: 5, config: labRunConfig(lab) }, [], undefined, ALL_SYSTEMS);
  const ask = (request: DebugRequest) => debug(run, request, () => run.plan([]));
  const client = (id: ProcessId) => present(run.labSteps?.lab.client(id), id);
  const request = (id: ProcessId, rewinds = false) => ask({ do: "step-request", client: id, local, rewinds });
  await ask({ do: "restart" });
  return {
    run,
    ask,
    client,
    request,
    next: (id: ProcessId) => mainThreadOf(client(id))?.step,
    held: () => [A, B, C].filter((id) => client(id).held),
    /** @returns the outcome of the last request */
    requests: async (id: ProcessId, count: number) => {
      for (let i = 1; i < count; i++) await request(id);
      return (await request(id)).outcome;
    },
  };
}

describe("stepping by requests", () => {
  it("stops before each request or wait, and undoes one at a time", async () => {
    const { ask, request, next } = await restarted({ again: true });
    for (const step of ["put", "read", "work", "give-back", null, "put"]) {
      expect([(await request(A)).outcome, next(A), next(B)]).toEqual(["done", step, "begin"]);
    }
    // An undone request is about to be sent again, so the steps that led to it stay.
    for (const step of ["grant", "give-back", "work", "read", "put", "grant"]) {
      await ask({ do: "undo-request", local });
      expect(next(A)).toBe(step);
    }
  });

  it("steps past a crashed client, and undoes a step together with the faults after it", async () => {
    const { run, ask, request, next, held } = await restarted({ again: true });
    run.command({ type: "crash", process: C });
    await run.advance(run.position.at);
    expect([(await request(A)).outcome, next(A), held()]).toEqual(["done", "put", [A, B]]);
    run.command({ type: "crash", process: B });
    await run.advance(run.position.at);
    await ask({ do: "undo-request", local });
    expect([next(A), next(B)]).toEqual(["grant", "begin"]);
  });

  it("joins the queue in one step, and waits alone for a paused holder's lease to expire in the next", async () => {
    const { run, requests, next, held } = await restarted();
    await requests(A, 3);
    run.command({ type: "pause", process: A });
    const { at } = run.position;
    expect([await requests(B, 3), next(B)]).toEqual(["blocked", "await"]);
    expect(run.position.at - at).toBeGreaterThan(50 * MS);
    expect(run.position.at - at).toBeLessThan(SECOND);
    expect([await requests(B, 1), next(B), next(C), held()]).toEqual(["done", "read", "begin", [A, B, C]]);
  });

  it("waits alone for a request that takes seconds", async () => {
    const { run, requests, next } = await restarted();
    await requests(A, 1);
    const { at } = run.position;
    const servers = ["n1", "n2", "n3"] as ProcessId[];
    for (const process of servers) run.command({ type: "crash", process });
    for (const process of servers) run.command({ type: "restart", process });
    expect([await requests(B, 1), next(B), next(A)]).toEqual(["done", "put", "put"]);
    expect(run.position.at - at).toBeGreaterThan(SECOND);
  });

  it.each([
    [true, [A, B, C]],
    [false, [B, C]],
  ])("holds a client that has finished only if it will queue again (%s)", async (again, expected) => {
    const { ask, requests, held } = await restarted({ again });
    await requests(A, 5);
    await ask({ do: "release" });
    await requests(B, 1);
    expect(held()).toEqual(expected);
  });

  it("rewinds a step for the page, which replays it past breakpoints and releases nobody", async () => {
    const { run, ask, request, next, held } = await restarted();
    const start = run.position;
    const { from, to = start, outcome } = await request(A, true);
    expect([outcome, from, run.position]).toEqual(["done", start, start]);
    run.breakpoints = new Set([moveKey("etcd-fair-mended", { previous: "begin", step: "grant" })]);
    await ask({ do: "replay", to: to.at - 1 });
    await ask({ do: "release" });
    expect([run.position.at, next(A), held()]).toEqual([to.at - 1, "grant", [A, B, C]]);
    expect((await ask({ do: "return", to })).outcome).toBe("done");
    expect([run.position, next(A)]).toEqual([to, "put"]);
  });

  it("has nothing to rewind for a client that nothing will wake", async () => {
    const { run, client, request } = await restarted({}, "pg-advisory", "published");
    for (let i = 0; i < 9 && !client(A).believes; i++) await request(A);
    run.command({ type: "pause", process: A });
    for (let i = 0; i < 9; i++) if ((await request(B)).outcome === "blocked") break;
    const from = run.position;
    expect(await request(B, true)).toEqual({ from, outcome: "stuck" });
    expect(run.position.at).toBe(from.at);
  });
});

describe("stepping by lines", () => {
  const line = (client: ProcessId, ...withinLine: string[]): DebugRequest => ({ do: "step", client, withinLine });

  it("passes the moves within a line, and starts over on request", async () => {
    const { run, ask, next } = await restarted();
    const { at } = run.position;
    const { outcome } = await ask(line(A, moveKey("etcd-fair-mended", { previous: "begin", step: "grant" })));
    expect([outcome, next(A)]).toEqual(["done", "put"]);
    await ask({ do: "restart" });
    expect([run.position.at, next(A)]).toEqual([at, "begin"]);
  });

  it.each([
    ["done", [], "unwatch"],
    ["breakpoint", [moveKey("etcd-fair-mended", { previous: "stop-heartbeat", step: "give-back" })], "await"],
  ])("releases the others to wake a waiter, with the outcome %s", async (outcome, breakpoints, step) => {
    const { run, ask, requests, next, held } = await restarted();
    await requests(A, 3);
    await requests(B, 3);
    run.breakpoints = new Set(breakpoints);
    expect([(await ask(line(B))).outcome, next(B), held()]).toEqual([outcome, step, [B]]);
  });

  it("releases the clients that stepping held, but none that a story held", async () => {
    const { run, ask, held } = await restarted();
    const heldAfterRelease = async () => {
      await run.advance(run.position.at);
      await ask({ do: "release" });
      return held();
    };
    await ask(line(A));
    expect(await heldAfterRelease()).toEqual([]);
    run.command({ type: "hold-back", client: B, on: true });
    expect(await heldAfterRelease()).toEqual([B]);
  });
});
