import { describe, expect, it } from "vitest";
import { lease } from "../core/testing.ts";
import type { OwnedKey } from "../ownership.ts";
import type { ClientId } from "./calls.ts";
import { Claims, type ExternalClaim } from "./claims.ts";
import { Creations } from "./creations.ts";

/** The latest state of each claim. In a step such as "a puts", client a acts on its key `m/a` in the queue `m/`. */
function statesAfter(history: string): string[] {
  const latest = new Map<string, ExternalClaim>();
  const claims = new Claims(String, ({ claim }) => latest.set(claim.id, claim), new Creations());
  claims.learnQueue("m/", new Map(), 0);
  for (const [at, step] of history.split(", ").entries()) {
    const [name, verb] = step.split(" ");
    const client = `${name} ` as ClientId;
    const change = { key: `m/${name}`, before: null, after: null, ending: null, by: null };
    const after = { owner: client, created: at, modified: at, lease: lease(1) } as OwnedKey<ClientId>;
    if (verb === "puts") claims.onKeyChange({ ...change, after }, at, true, at);
    if (verb === "expires") claims.onKeyChange({ ...change, ending: "expired" }, at, false, at);
    if (verb === "reads") claims.onResponse(client, at, [], at);
    if (verb === "exits") claims.onExit(client, at);
  }
  return [...latest.values()].map(({ state, isOrphan }) => (isOrphan ? `${state} orphan` : state));
}

describe("a command that exits", () => {
  it.each([
    ["a puts, a reads, b puts, a exits, b reads", ["holds orphan", "waits"]],
    ["a puts, a reads, a exits, a expires", ["finished orphan"]],
    ["a puts, a reads, a expires, a exits", ["finished"]],
    ["a puts, a reads, a expires, b exits", ["lost"]],
    // The response is for the terminal's next command, which knows nothing of the key.
    ["a puts, b puts, b exits, a expires, b reads", ["lost", "waits orphan"]],
    ["a puts, b puts, a expires, b reads", ["lost", "holds"]],
  ])("leaves its key in the queue, and believes in no lock: %s", (history, states) => {
    expect(statesAfter(history)).toEqual(states);
  });
});
