import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { canonical, type RandomOperation, TestCluster, type TestClusterOptions } from "./testing.ts";

const operations: fc.Arbitrary<readonly RandomOperation[]> = fc.array(
  fc.tuple(fc.nat(1000), fc.nat(1000), fc.nat(1000)),
  {
    minLength: 50,
    maxLength: 400,
  },
);

const configs: fc.Arbitrary<NonNullable<TestClusterOptions["config"]>> = fc.record({
  preVote: fc.boolean(),
  checkQuorum: fc.boolean(),
  stepDownOnRemoval: fc.boolean(),
  limits: fc.record({
    maxInflightMessages: fc.constantFrom(1, 3, 256),
    maxInflightBytes: fc.constantFrom(4, Number.POSITIVE_INFINITY),
    maxMessageBytes: fc.constantFrom(0, 20, Number.POSITIVE_INFINITY),
    maxUncommittedBytes: fc.constantFrom(5, Number.POSITIVE_INFINITY),
    maxCommittedBytesPerReady: fc.constantFrom(1, 30, Number.POSITIVE_INFINITY),
  }),
});

const options: fc.Arbitrary<TestClusterOptions> = fc.record({
  seed: fc.nat(),
  members: fc.integer({ min: 1, max: 5 }),
  config: configs,
  clone: fc.constant(structuredClone),
});

describe("random clusters", () => {
  it("Figure 3: the safety properties hold under crashes and message loss", async () => {
    let applied = 0;
    let terms = 0;
    await fc.assert(
      fc.property(options, operations, (sim, steps) => {
        const end = new TestCluster(sim).run(steps);
        applied += end.appliedCount;
        terms += end.termsLed;
      }),
      { numRuns: 300 },
    );
    expect(applied).toBeGreaterThan(1000); // the worlds do get somewhere
    expect(terms).toBeGreaterThan(100);
  });

  it("§5.4: a leader elected late need not have entries committed in a later term", () => {
    const sim = new TestCluster({ seed: 0, members: 4, config: { checkQuorum: true }, clone: structuredClone });
    sim.run([
      [0, 2, 23], // the third member stands for terms 1 and 2
      [0, 1, 16], // the second one for term 1
      [16, 6, 12], // messages
    ]);
    expect(sim.peers.filter(({ role }) => role === "leader").map(({ term }) => term)).toEqual([1, 2]);
    expect(sim.appliedCount).toBe(1);
  });

  it("tick(n) equals n single ticks, in every role and state", async () => {
    await fc.assert(
      fc.property(options, operations, (sim, steps) => {
        const coalesced = new TestCluster(sim).run(steps);
        const single = new TestCluster({ ...sim, singleTicks: true }).run(steps);
        expect(coalesced.peers.map(canonical)).toEqual(single.peers.map(canonical));
        expect(coalesced.events.length).toBe(single.events.length);
      }),
      { numRuns: 100 },
    );
  });

  it("a peer restored from a checkpoint behaves identically", async () => {
    await fc.assert(
      fc.property(options, operations, fc.integer({ min: 1, max: 9 }), (sim, steps, restoreEvery) => {
        const straight = new TestCluster(sim).run(steps);
        const restored = new TestCluster({ ...sim, restoreEvery }).run(steps);
        expect(restored.peers.map(canonical)).toEqual(straight.peers.map(canonical));
        expect(restored.events).toEqual(straight.events);
      }),
      { numRuns: 60 },
    );
  });
});
