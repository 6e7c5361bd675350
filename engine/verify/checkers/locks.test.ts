import { describe, expect, it } from "vitest";
import { RESOURCE } from "../../labs/config.ts";
import { A, B, labOf, who } from "../../labs/cases/parts.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { AnyEvent } from "../../bus/events.ts";
import { LabObserver } from "../lab.ts";
import { checkLock } from "./locks.ts";

type Step = readonly [ProcessId, object];

/** No server grants anything here, so tenures are ordered by when each client assumed the lock. */
function violated(...steps: readonly Step[]): string[] {
  const lab = new LabObserver(labOf("redis-token", "published", [who(0), who(0)]));
  for (const [i, [process, event]] of steps.entries())
    lab.add({ id: i + 1, cause: 0, at: i + 1, process, incarnation: 1, event: event as AnyEvent });
  const history = lab.history(steps.length);
  return (["exclusion", "lost-update"] as const).filter((is) => checkLock({ is }, history) !== "holds");
}

const takes = (client: ProcessId, token: string | null = null): Step => [
  client,
  { type: "lock-believes", holds: true, token },
];
const releases = (client: ProcessId): Step => [client, { type: "lock-believes", holds: false, token: null }];
const crashes = (client: ProcessId): Step => [client, { type: "crashed" }];
const writes = (client: ProcessId, token: string | null): Step => [
  RESOURCE,
  { type: "resource-wrote", client, value: client, token },
];

describe("exclusion", () => {
  it("is violated by two clients that believe at once", () => {
    expect(violated(takes(A), takes(B))).toEqual(["exclusion"]);
  });

  it("holds once the first client has released or crashed", () => {
    expect(violated(takes(A), releases(A), takes(B))).toEqual([]);
    expect(violated(takes(A), crashes(A), takes(B))).toEqual([]);
  });
});

describe.each([
  ["rise", "1", "2"],
  ["go backwards", "9", "1"],
  ["are equal", "1", "1"],
  ["are missing", null, null],
])("a lost update, with tokens that %s", (_, first, second) => {
  it("is a write of an earlier tenure after a later one's", () => {
    const steps = [takes(A, first), crashes(A), takes(B, second), writes(B, second), writes(A, first)];
    expect(violated(...steps)).toEqual(["lost-update"]);
  });

  it("does not occur when the clients write in turn", () => {
    expect(violated(takes(A, first), writes(A, first), releases(A), takes(B, second), writes(B, second))).toEqual([]);
  });
});
