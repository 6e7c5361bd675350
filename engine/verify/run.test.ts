import { describe, expect, it } from "vitest";
import { MS, SECOND } from "../base/units.ts";
import type { LabConfig } from "../labs/config.ts";
import { A, B, labOf, N1, N2, who } from "../labs/cases/parts.ts";
import { DEFAULT_CONFIG } from "../run/config.ts";
import { labRunConfig } from "../run/labs.ts";
import type { Command } from "../bus/command.ts";
import { commandsAt, type Fault } from "./fault.ts";
import { not, type Predicate } from "./predicate.ts";
import { run } from "./run.ts";
import type { Property } from "./scenario.ts";
import { always, eventually, never } from "./temporal.ts";

const lasting = (at: number, seconds: number, command: Command): Fault => ({
  ...commandsAt(at * SECOND, command),
  duration: seconds * SECOND,
});

describe("temporal properties", () => {
  const leader: Predicate = { is: "leader" };
  const down: Predicate = { is: "status", process: N1, status: "down" };
  const spec = { seed: 1, config: { ...DEFAULT_CONFIG, members: 3 } };
  const faults = [{ ...commandsAt(2 * SECOND, { type: "crash", process: N1 }), duration: 1 }];

  it.each<[string, Property, string]>([
    ["a leader is elected", eventually(leader), "holds"],
    ["there is none at the start", always(leader), "violated"],
    ["it stays while nothing fails", { ...always(leader), from: SECOND, until: 1_900 * MS }, "holds"],
    ["a state of one microsecond is seen by never", never(down), "violated"],
    ["and by always", always(not(down)), "violated"],
    ["and by eventually", eventually(down), "holds"],
    ["but not after its interval", { ...eventually(down), until: SECOND }, "violated"],
    [
      "an interval beyond the end decides nothing",
      { ...never(down), from: 3 * SECOND, until: 9 * SECOND },
      "undecided",
    ],
  ])("%s", (_, property, status) => {
    expect(run({ spec, faults, endsAt: 4 * SECOND, properties: [property] }).verdicts[0]?.status).toBe(status);
  });

  it("fails a scenario that expects a violation and has none", () => {
    const properties: Property[] = [{ ...eventually(leader), expect: "violated" }];
    expect(run({ spec, faults, endsAt: 4 * SECOND, properties }).failures).toHaveLength(1);
  });
});

function verdictOf(lab: LabConfig, property: Property, ...faults: Fault[]) {
  const spec = { seed: 1, config: labRunConfig(lab) };
  return run({ spec, startsAt: lab.warmUp, endsAt: 60 * SECOND, faults, properties: [property] }).verdicts[0];
}

describe("progress", () => {
  const progress: Property = { is: "progress", within: 20 * SECOND };
  const zookeeper = (variant: string) =>
    labOf("zookeeper", variant, [who(0, { work: 10 * SECOND }), who(1)], { ttl: 30 * SECOND, limit: null });
  const stuck = zookeeper("no-rewatch");
  const bounce = [N1, N2].map((process, i) => lasting(2 + 3 * i, 1, { type: "crash", process }));

  it("holds while the lock passes between clients", () => {
    expect(verdictOf(zookeeper("expired-only"), progress, ...bounce)?.status).toBe("holds");
  });

  it("is violated by a waiter that is never woken, counted from the end of the last fault", () => {
    const at = stuck.warmUp + 26 * SECOND;
    expect(verdictOf(stuck, progress, ...bounce)?.violation).toMatchObject({ rule: "progress", process: B, at });
  });

  it("is not required of a crashed client", () => {
    const crash = commandsAt(9 * SECOND, { type: "crash", process: B });
    expect(verdictOf(stuck, progress, ...bounce, crash)?.status).toBe("holds");
  });

  it("is undecided while a fault lasts", () => {
    const crash = commandsAt(9 * SECOND, { type: "crash", process: N1 });
    expect(verdictOf(stuck, progress, ...bounce, crash)?.status).toBe("undecided");
  });
});

it("a client that throws violates no-exception", () => {
  const lab = labOf("etcd-txn", "published", [who(0, { work: 30 * SECOND })], {
    ttl: 2 * SECOND,
    beatFirst: 0,
    beatEvery: 500 * MS,
  });
  expect(verdictOf(lab, { is: "no-exception" })?.status).toBe("holds");
  const pause = lasting(1, 5, { type: "pause", process: A });
  expect(verdictOf(lab, { is: "no-exception" }, pause)?.violation).toMatchObject({ rule: "no-exception", process: A });
});

it("invariants are undecided for a system without Raft", () => {
  expect(verdictOf(labOf("redis-token", "published", [who(0)]), { is: "invariants" })?.status).toBe("undecided");
});

describe("liveness bugs that the lock fuzzer found", () => {
  const progress: Property = { is: "progress", within: 30 * SECOND };

  it("a ZooKeeper client whose close reached no server lets its session expire", () => {
    const lab = labOf("zookeeper", "expired-only", [who(0, { work: 3 * SECOND }), who(1)], {
      ttl: 8 * SECOND,
      limit: null,
    });
    const outage: Fault = {
      trigger: { on: "time", at: 2 * SECOND },
      action: { do: "each", target: "members", command: { type: "crash" } },
      duration: 4 * SECOND,
    };
    expect(verdictOf(lab, progress, outage)?.status).toBe("holds");
  });

  it("the sentinel fails over a promoted server that restarted as a replica", () => {
    const lab = {
      ...labOf("redis-token", "published", [who(0), who(20)], { ttl: 3 * SECOND, limit: null }),
      servers: 2,
    };
    const faults = [lasting(1, 14, { type: "pause", process: N1 }), lasting(5, 5, { type: "crash", process: N2 })];
    expect(verdictOf(lab, progress, ...faults)?.status).toBe("holds");
  });
});
