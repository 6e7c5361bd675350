import { describe, expect, it } from "vitest";
import { MS, SECOND } from "../../../base/units.ts";
import type { ProcessId } from "../../../bus/command.ts";
import { RedisTestbed, type RedisTestbedConfig } from "./testing.ts";

const SENTINEL = "sentinel" as ProcessId;
const PAIR: RedisTestbedConfig = { servers: ["a", "b"], downAfter: 450 * MS };
const THREE: RedisTestbedConfig = { ...PAIR, servers: ["a", "b", "c"] };

/** Every server has A's lock, and then the primary crashes. */
function afterCrash(config: RedisTestbedConfig): RedisTestbed {
  const testbed = new RedisTestbed(config);
  testbed.ask("a", "SET", "lock", "A");
  testbed.run(SECOND);
  testbed.crash("a");
  return testbed;
}

function afterFailover(config: RedisTestbedConfig): RedisTestbed {
  const testbed = afterCrash(config);
  testbed.run(SECOND);
  return testbed;
}

function runUntil(testbed: RedisTestbed, isReached: () => boolean): void {
  const end = testbed.now + 5 * SECOND;
  while (!isReached() && testbed.now < end) testbed.sim.runRoundInline(testbed.host);
  expect(isReached()).toBe(true);
}

const rolesOf = (testbed: RedisTestbed, server: string): string[] =>
  testbed.events(server).flatMap((event) => (event.type === "redis-role" ? event.role : []));

const switchesOf = (testbed: RedisTestbed): string[] =>
  testbed.events(SENTINEL).flatMap((event) => (event.type === "sentinel-switch" ? event.to : []));

const loadsOf = (testbed: RedisTestbed): string[] =>
  testbed.events(SENTINEL).flatMap((event) => (event.type === "sentinel-loaded" ? event.primary : []));

function namedPrimary(testbed: RedisTestbed): unknown {
  const reply = testbed.ask(SENTINEL, "SENTINEL", "get-master-addr-by-name", "mymaster");
  const host = reply?.type === "array" ? reply.items[0] : null;
  return host?.type === "bulk" ? host.value : reply;
}

function restartSentinel(testbed: RedisTestbed): void {
  testbed.crash(SENTINEL);
  testbed.restart(SENTINEL);
  testbed.run(2 * SECOND);
}

describe("a sentinel that restarts after a failover", () => {
  it.each([PAIR, THREE])("keeps the new primary of $servers while the old one is down", (config) => {
    const testbed = afterFailover(config);
    restartSentinel(testbed);
    expect(namedPrimary(testbed)).toBe("b");
    expect(loadsOf(testbed)).toEqual(["b"]);
    expect(rolesOf(testbed, "b")).toEqual(["replica", "primary"]);
  });

  it.each([PAIR, THREE])("keeps the lock on $servers when the old primary has returned empty", (config) => {
    const testbed = afterFailover(config);
    testbed.crash(SENTINEL);
    testbed.restart("a");
    testbed.restart(SENTINEL);
    testbed.run(2 * SECOND);
    for (const server of config.servers) expect(testbed.value(server, "GET", "lock")).toBe("A");
    expect(rolesOf(testbed, "a").at(-1)).toBe("replica");
    expect(rolesOf(testbed, "b")).toEqual(["replica", "primary"]);
  });

  it("changes nothing in a healthy cluster, however often it restarts", () => {
    const testbed = afterFailover(PAIR);
    testbed.restart("a");
    testbed.run(SECOND);
    restartSentinel(testbed);
    restartSentinel(testbed);
    expect(switchesOf(testbed)).toEqual(["b"]);
    expect(rolesOf(testbed, "b")).toEqual(["replica", "primary"]);
  });

  it("remembers the latest failover, also one back to the first primary", () => {
    const testbed = afterFailover(PAIR);
    testbed.restart("a");
    testbed.run(SECOND);
    testbed.crash("b");
    testbed.run(SECOND);
    restartSentinel(testbed);
    expect(switchesOf(testbed)).toEqual(["b", "a"]);
    expect(loadsOf(testbed)).toEqual(["a"]);
  });

  it("points no server at a saved primary that has died meanwhile", () => {
    const testbed = afterFailover(PAIR);
    testbed.crash(SENTINEL);
    testbed.crash("b");
    testbed.restart("a");
    testbed.restart(SENTINEL);
    testbed.run(2 * SECOND);
    expect(namedPrimary(testbed)).toBe("a");
    expect(rolesOf(testbed, "a")).not.toContain("replica");
  });

  it("cannot lose its file, because only a member's disk can be wiped", () => {
    const testbed = afterFailover(PAIR);
    testbed.crash(SENTINEL);
    expect(() => testbed.does({ type: "wipe", process: SENTINEL })).toThrow(/not-a-member/);
  });
});

describe("a sentinel in the middle of a failover", () => {
  const isPromoted = (testbed: RedisTestbed): boolean => rolesOf(testbed, "b").includes("primary");
  const isSaving = (testbed: RedisTestbed): boolean =>
    testbed.trace.some(({ process, event }) => process === SENTINEL && event.type === "sync-began");

  function until(config: RedisTestbedConfig, isReached: (testbed: RedisTestbed) => boolean): RedisTestbed {
    const testbed = afterCrash(config);
    runUntil(testbed, () => isReached(testbed));
    return testbed;
  }

  it.each([
    ["before the promotion's reply", isPromoted],
    ["before its file is durable", isSaving],
  ])("promotes the same server again after a crash %s", (_, isReached) => {
    const testbed = until(PAIR, isReached);
    expect(switchesOf(testbed)).toEqual([]);
    restartSentinel(testbed);
    expect(loadsOf(testbed)).toEqual([]);
    expect(namedPrimary(testbed)).toBe("b");
    expect(rolesOf(testbed, "b")).toEqual(["replica", "primary"]);
  });

  it("prefers a server that is still a replica after such a crash", () => {
    const testbed = until(THREE, isPromoted);
    restartSentinel(testbed);
    expect(namedPrimary(testbed)).toBe("c");
    expect(rolesOf(testbed, "b")).toEqual(["replica", "primary", "replica"]);
  });

  it("has saved the switch by the time it announces it, and reconfigures the other replica after a crash", () => {
    const testbed = until(THREE, (one) => switchesOf(one).length > 0);
    testbed.cut(SENTINEL, "c");
    testbed.crash(SENTINEL);
    testbed.run(SECOND);
    testbed.does({ type: "heal" });
    testbed.restart(SENTINEL);
    testbed.run(2 * SECOND);
    expect(switchesOf(testbed)).toEqual(["b"]);
    expect(testbed.value("b", "SET", "k", "v")).toBe("OK");
    expect(testbed.value("b", "WAIT", "1", "1000")).toBe(1);
  });

  it.each([1, 2, 3, 4, 5, 6])("is not misled by a torn write, now or after its next restart (seed %i)", (seed) => {
    const testbed = until({ ...PAIR, tornWrites: true, seed }, isSaving);
    restartSentinel(testbed);
    restartSentinel(testbed);
    expect(loadsOf(testbed).at(-1)).toBe("b");
    expect(rolesOf(testbed, "b")).toEqual(["replica", "primary"]);
  });

  it("finishes after its reply was lost", () => {
    const testbed = until(PAIR, isPromoted);
    testbed.cut(SENTINEL, "b");
    testbed.run(SECOND);
    expect(switchesOf(testbed)).toEqual([]);
    testbed.does({ type: "heal" });
    testbed.run(2 * SECOND);
    expect(switchesOf(testbed)).toEqual(["b"]);
  });

  it.each([
    ["before the promotion's reply", isPromoted],
    ["before its file is durable", isSaving],
  ])("finishes after a pause %s", (_, isReached) => {
    const testbed = until(THREE, isReached);
    testbed.does({ type: "pause", process: SENTINEL });
    testbed.run(5 * SECOND);
    testbed.does({ type: "resume", process: SENTINEL });
    testbed.run(SECOND);
    restartSentinel(testbed);
    expect(switchesOf(testbed)).toEqual(["b"]);
    expect(loadsOf(testbed)).toEqual(["b"]);
  });

  it("finishes when the run resumes from a checkpoint that was taken during the fsync", () => {
    const resumed = new RedisTestbed(PAIR, until(PAIR, isSaving).state());
    resumed.run(SECOND);
    expect(switchesOf(resumed)).toEqual(["b"]);
  });
});
