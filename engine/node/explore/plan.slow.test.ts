import { describe, expect, it } from "vitest";
import { callTrigger } from "../../gateway/faults/call-trigger.ts";
import { readFaults } from "../../gateway/faults/file.ts";
import { DEFAULT_CONFIG } from "../../run/config.ts";
import { type CallList, selectorOf, VaryingNames } from "./evidence/calls.ts";
import { type PlannedRun, plannedRunsOf, defaultTimeout, isInShard } from "./planned-runs.ts";
import { clientPattern, keyPattern } from "./evidence/patterns.ts";
import { DEFAULT_KINDS } from "./priority.ts";
import { whySlow } from "./text.ts";
import { call, lineOf, listOf, take, twoWorkers } from "./testing.ts";

const triggersOf = ({ sites }: CallList): string[] =>
  sites.map((site) => callTrigger(selectorOf(site, { client: false, key: false })));
/** A different word of letters for each number. */
const word = (n: number): string => String(n).replace(/\d/g, (digit) => "ghijklmnop".charAt(Number(digit)));

describe("patterns", () => {
  it.each([
    ["/jobs/lock", "/jobs/lock"],
    ["/v1/k8s/lock", "/v1/k8s/lock"],
    ["/lock/694d7a3f1c2e8b05", "/lock/*"],
    ["/lock/0f8fad5b-d9cb-469f-abcd-70867728950e", "/lock/*"],
    ["/runs/1735208972123/receipts/alice", "/runs/*/receipts/alice"],
    ["/tmp/TestLock123456/001/2026-12-26T10:09:32", "/tmp/*/*/*"],
    ["a\0\u00ff\"b'", "a*b*"],
    [String.raw`boss/\x00`, "boss/*"],
    ["x".repeat(5_000), `${"x".repeat(100)}*`],
  ])("key %#", (key, pattern) => expect(keyPattern(key)).toBe(pattern));

  it.each([
    ["etcdctl 2", "etcdctl 2"],
    ["worker12", "worker12"],
    ["worker-40213", "worker-*"],
    ["job-7f3a", "job-*"],
  ])("client %s", (name, pattern) => expect(clientPattern(name)).toBe(pattern));
});

describe("distinct calls", () => {
  it("differ by client, method, key pattern and lock state, and are triggered at their first call", () => {
    const list = listOf([
      call("alice", "Put", "/jobs/1"),
      call("alice", "Put", "/jobs/2"),
      call("alice", "Put", "/jobs/3/done"),
      call("alice", "Put", "/jobs/4", { lock: "lost" }),
      call("alice", "Put", "/jobs/5", { lock: "holds" }),
      call("bob", "Put", "/jobs/6", { lock: "holds" }),
    ]);
    expect(list.sites.map(({ count }) => count)).toEqual([2, 1, 1, 1, 1]);
    expect(triggersOf(list)).toEqual([
      "when a client calls Put on /jobs/*",
      "when a client calls Put on /jobs/*/done",
      "when a client calls Put on /jobs/* for the 4th time",
      "when the holder calls Put on /jobs/*",
      "when bob calls Put on /jobs/*",
    ]);
  });

  it.each([
    ["one key", () => call("app", "Put", "/key"), 1],
    ["numbered keys", (n: number) => call("app", "Put", `/key/${n}`), 1],
    ["keys that are words", (n: number) => call("app", "Put", `/key/${word(n)}/value`), 9],
    ["numbered processes", (n: number) => call(`job-${n + 1_000}`, "Put", "/key"), 1],
    ["processes that are words", (n: number) => call(word(n), "Put", "/key"), 17],
  ])("stay few after 100,000 calls with %s, and a later call is still listed", (_name, callAt, distinct) => {
    const list = listOf(Array.from({ length: 100_000 }, (_, n) => callAt(n)));
    expect([list.total, list.sites.length]).toEqual([100_000, distinct]);
    list.add({ ...callAt(0), key: "/lock" });
    expect(list.sites.at(-1)?.key).toBe("/lock");
  });

  it("lose a name from their trigger when a rerun has another in its place", () => {
    const run = (client: string, key: string): CallList =>
      listOf([call(client, "Put", "/fixed"), call(client, "Put", key)]);
    const clean = run("app", "/tmp/xKqzr");
    const names = new VaryingNames(clean);
    const triggers = (): string[] => clean.sites.map((site) => callTrigger(selectorOf(site, names.of(site))));
    names.learn(listOf([call("app", "Put", "/fixed")]));
    expect(triggers()).toEqual(triggersOf(clean));
    names.learn(run("app", "/tmp/pWnvt"));
    expect(triggers()).toEqual(["when a client calls Put on /fixed", "when app calls Put for the 2nd time"]);
    names.learn(run("other", "/tmp/pWnvt"));
    expect(triggers()).toEqual(["when a client calls Put on /fixed", "when a client calls Put for the 2nd time"]);
  });
});

describe("the plan", () => {
  const clean = twoWorkers();
  const lines = plannedRunsOf(clean, DEFAULT_KINDS).map(lineOf);

  it("has each fault at each call once, as a valid fault line", () => {
    const all = plannedRunsOf(clean, [...DEFAULT_KINDS, "crash", "lease-expiry"]).map(lineOf);
    const [shortDelays, grants] = [3, 2];
    expect(new Set(lines).size).toBe(4 * clean.calls.sites.length + shortDelays);
    expect(all.length - lines.length).toBe(2 * clean.calls.sites.length - grants);
    expect(readFaults(all.join("\n"), DEFAULT_CONFIG)).toHaveLength(all.length);
  });

  it("starts with the first holder, the acquisition and the watch, for longer than the TTL", () => {
    expect(lines.slice(0, 7)).toEqual([
      "when the holder calls LeaseKeepAlive, pause the caller for 6s",
      "when the holder calls Range on /data, pause the caller for 6s",
      "when a client calls Txn on /lock, pause the caller for 6s",
      "when a client calls Watch on /lock, delay the request by 3s",
      "when the holder calls Put on /data, drop the reply",
      "when the holder calls Put on /data, delay the request by 6s",
      "when a client calls Txn on /lock, drop the reply",
    ]);
  });

  it("delays a watch past the release that it waits for", () => {
    const slow = { ...clean, takes: [take("alice", 0, 19.5)] };
    expect(plannedRunsOf(slow, DEFAULT_KINDS).map(lineOf)).toContain(
      "when a client calls Watch on /lock, delay the request by 21s",
    );
  });

  it.each([
    [null, 3],
    [1, 3],
    [60, 61],
    [3_600, 3],
  ])("with a TTL of %s pauses for %d s", (ttl, seconds) => {
    const calls = listOf([call("etcdctl", "LeaseGrant", null, { ttl }), call("app", "Put", "/key")]);
    expect(plannedRunsOf({ ...clean, calls, takes: [] }, ["pause"]).map((planned) => planned.seconds)).toEqual([
      seconds,
      seconds,
    ]);
  });

  it("pauses for the TTL of the contended lock, and not for that of another lease", () => {
    const takes = [take("alice", 0, 9, 30, "/members/alice"), ...twoWorkers("alice", "bob", 2).takes];
    const { calls } = twoWorkers("alice", "bob", 30);
    expect(new Set(plannedRunsOf({ ...clean, calls, takes }, ["pause"]).map(({ seconds }) => seconds))).toEqual(
      new Set([3]),
    );
  });

  it("with a long TTL, tries every quick fault before any that waits it out, and says why it takes long", () => {
    const slow = twoWorkers("alice", "bob", 60);
    const cases = plannedRunsOf(slow, DEFAULT_KINDS);
    const firstSlow = cases.findIndex(({ expected }) => expected > 60);
    expect(cases.slice(0, firstSlow).map(lineOf)).toContain("when a client calls Txn on /lock, drop the reply");
    expect(cases.slice(0, firstSlow).length).toBeGreaterThan(
      0.8 * cases.filter(({ expected }) => expected < 60).length,
    );
    expect(whySlow(cases, slow, 1).join()).toMatch(/TTL of 60 s.*shorter TTL is faster, but hides/);
    expect(whySlow(cases.slice(0, 3), slow, 1)).toEqual([]);
  });

  it("allows a run the time to wait out a lease and start over", () => {
    expect(defaultTimeout(clean)).toBe(2 * 2 + 5 + 10);
  });

  it.each([1, 2, 3, 7])("is split into %d shards that agree although another worker won the lock", (count) => {
    const shardsOf = (planned: PlannedRun): number[] =>
      Array.from({ length: count }, (_, i) => i + 1).filter((index) => isInShard(planned, { index, count }));
    const [here, there] = [clean, twoWorkers("bob", "alice", 7)].map((run) =>
      plannedRunsOf(run, DEFAULT_KINDS).map(shardsOf),
    );
    expect(here?.filter((shards) => shards.length !== 1)).toEqual([]);
    expect(new Set(here?.flat()).size).toBe(count);
    expect(there).toEqual(here);
  });
});
