import { describe, expect, it } from "vitest";
import { MS, SECOND } from "../../../base/units.ts";
import type { ProcessId } from "../../../bus/command.ts";
import { acquireCommand, ACQUIRE_FENCED_SCRIPT, RELEASE_SCRIPT } from "./recipes.ts";
import { RedisTestbed } from "./testing.ts";

describe("replication", () => {
  it("a write reaches the replica, which refuses writes of its own", () => {
    const testbed = new RedisTestbed({ servers: ["a", "b"] });
    expect(testbed.value("a", "SET", "k", "v")).toBe("OK");
    expect(testbed.value("a", "WAIT", "1", "1000")).toBe(1);
    expect(testbed.value("b", "GET", "k")).toBe("v");
    expect(testbed.value("b", "SET", "k", "w")).toBe("READONLY You can't write against a read only replica.");
    expect(testbed.value("b", "EVAL", "return redis.call('set','k','w')", "0")).toMatch(
      /^READONLY .* script: [0-9a-f]{40}/,
    );
  });

  it("a script that declares writes counts as a write on a replica, and one that declares no writes does not", () => {
    const testbed = new RedisTestbed({ servers: ["a", "b"] });
    testbed.run(SECOND);
    expect(testbed.value("b", "EVAL", "#!lua\nreturn 1", "0")).toMatch(/^READONLY/);
    expect(testbed.value("b", "EVAL", "#!lua flags=no-writes\nreturn 1", "0")).toBe(1);
  });

  it("a disconnected replica refuses reads when replica-serve-stale-data is no", () => {
    const testbed = new RedisTestbed({ servers: ["a", "b"] });
    testbed.ask("a", "SET", "lock", "A");
    testbed.run(SECOND);
    testbed.ask("b", "REPLICAOF", "127.0.0.1", "1");
    expect(testbed.value("b", "GET", "lock")).toBe("A");
    testbed.ask("b", "CONFIG", "SET", "replica-serve-stale-data", "no");
    expect(testbed.value("b", "GET", "lock")).toMatch(/^MASTERDOWN/);
    expect(testbed.value("b", "ECHO", "x")).toBe("x");
    testbed.ask("b", "REPLICAOF", "NO", "ONE");
    expect(testbed.value("b", "GET", "lock")).toBe("A");
  });

  it("WAIT returns the number of acknowledging replicas at its timeout, and not before", () => {
    const testbed = new RedisTestbed({ servers: ["a", "b", "c"] });
    testbed.cut("a", "c");
    testbed.ask("a", "SET", "k", "v");
    const began = testbed.now;
    expect(testbed.value("a", "WAIT", "2", "300")).toBe(1);
    expect(testbed.now - began).toBeGreaterThanOrEqual(300 * MS);
    expect(testbed.value("a", "WAIT", "1", "300")).toBe(1);
  });

  it("a reconnecting replica resumes from its offset, and a restarted one gets a full sync", () => {
    const testbed = new RedisTestbed({ servers: ["a", "b"] });
    testbed.ask("a", "SET", "k", "1");
    testbed.run(2 * SECOND);
    testbed.cut("a", "b");
    testbed.ask("a", "CONFIG", "SET", "repl-timeout", "3");
    testbed.ask("a", "SET", "k", "2");
    testbed.run(10 * SECOND);
    testbed.does({ type: "heal" });
    testbed.run(70 * SECOND);
    expect(testbed.value("b", "GET", "k")).toBe("2");
    const links = (): string[] => testbed.events("b").flatMap((one) => (one.type === "redis-link" ? [one.state] : []));
    expect(links().at(-1)).toBe("partial-sync");
    testbed.crash("b");
    testbed.restart("b");
    testbed.run(3 * SECOND);
    expect(links().at(-1)).toBe("full-sync");
    expect(testbed.value("b", "GET", "k")).toBe("2");
  });

  it("offsets count the bytes of the replication stream, equally on both ends", () => {
    const testbed = new RedisTestbed({ servers: ["a", "b"] });
    const before = testbed.ask("a", "ROLE");
    testbed.ask("a", "SET", "k", "v");
    testbed.run(2 * SECOND);
    const [a, b] = [testbed.ask("a", "ROLE"), testbed.ask("b", "ROLE")];
    const offset = (role: typeof a, i: number): unknown => (role?.type === "array" ? role.items[i] : null);
    const select = "*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\n";
    const set = "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1\r\nv\r\n";
    expect(offset(before, 1)).toEqual({ type: "int", value: 0 });
    expect(offset(a, 1)).toEqual({ type: "int", value: select.length + set.length });
    expect(offset(b, 4)).toEqual(offset(a, 1));
  });

  it("a replica hides an expired key, and deletes it when the primary replicates the delete", () => {
    const testbed = new RedisTestbed({ servers: ["a", "b"] });
    testbed.ask("a", "DEBUG", "SET-ACTIVE-EXPIRE", "0");
    testbed.ask("a", "SET", "k", "v", "PX", "500");
    testbed.run(SECOND);
    expect(testbed.value("b", "GET", "k")).toBe("nil");
    expect(testbed.value("b", "DBSIZE")).toBe(1);
    expect(testbed.value("a", "GET", "k")).toBe("nil");
    testbed.run(100 * MS);
    expect(testbed.value("b", "DBSIZE")).toBe(0);
  });

  it("a script's effects are replicated instead of the script, so random values and times match", () => {
    const testbed = new RedisTestbed({ servers: ["a", "b"] });
    const script =
      "redis.call('sadd','s','x','y','z') redis.call('spop','s') redis.call('set','t',redis.call('time')[1])";
    testbed.ask("a", "EVAL", script, "0");
    testbed.run(100 * MS);
    expect(testbed.ask("b", "SMEMBERS", "s")).toEqual(testbed.ask("a", "SMEMBERS", "s"));
    expect(testbed.value("b", "GET", "t")).toBe(testbed.value("a", "GET", "t"));
  });
});

describe("failover", () => {
  it("story 15 (a): the sentinel promotes a replica that lacks the lock, and a second client takes it", () => {
    const testbed = new RedisTestbed({ servers: ["a", "b"], downAfter: 2 * SECOND });
    testbed.cut("a", "b");
    expect(testbed.value("a", ...acquireCommand("lock", "A", 100_000))).toBe("OK");
    expect(testbed.value("a", "WAIT", "1", "100")).toBe(0);
    testbed.crash("a");
    testbed.run(8 * SECOND);
    expect(testbed.events("sentinel")).toContainEqual(
      expect.objectContaining({ type: "sentinel-switch", from: "a", to: "b" }),
    );
    expect(testbed.value("b", ...acquireCommand("lock", "B", 100_000))).toBe("OK");
    // The old primary comes back, is made to follow, and has B's lock.
    testbed.does({ type: "heal" });
    testbed.restart("a");
    testbed.run(10 * SECOND);
    expect(testbed.value("a", "GET", "lock")).toBe("B");
    expect(testbed.value("a", "SET", "x", "y")).toMatch(/^READONLY/);
  });

  it("the replica with the highest offset is promoted, and the others resume from their offsets", () => {
    const testbed = new RedisTestbed({ servers: ["a", "b", "c"], downAfter: 2 * SECOND });
    testbed.ask("a", "SET", "k", "1");
    testbed.run(3 * SECOND);
    testbed.cut("a", "b");
    testbed.ask("a", "SET", "k", "2");
    testbed.run(3 * SECOND);
    testbed.crash("a");
    testbed.run(10 * SECOND);
    expect(testbed.value("sentinel", "SENTINEL", "get-master-addr-by-name", "mymaster")).toBe("array");
    expect(testbed.events("sentinel")).toContainEqual(expect.objectContaining({ type: "sentinel-switch", to: "c" }));
    expect(testbed.value("b", "GET", "k")).toBe("2");
    expect(testbed.value("c", "SET", "k", "3")).toBe("OK");
    testbed.run(SECOND);
    expect(testbed.value("b", "GET", "k")).toBe("3");
    const last = testbed.events("b").findLast((one) => one.type === "redis-link");
    expect(last).toMatchObject({ state: "partial-sync", primary: "c" });
  });

  it("a fencing counter is lost with the lock, so the same token is issued twice", () => {
    const testbed = new RedisTestbed({ servers: ["a", "b"] });
    const acquire = (server: string, token: string): string | number | null =>
      testbed.value(server, "EVAL", ACQUIRE_FENCED_SCRIPT, "2", "lock", "fence", token, "100000");
    testbed.cut("a", "b");
    expect(acquire("a", "A")).toBe(1);
    testbed.crash("a");
    expect(testbed.value("b", "REPLICAOF", "NO", "ONE")).toBe("OK");
    expect(acquire("b", "B")).toBe(1);
  });

  it("a primary without persistence restarts empty, and empties its replicas", () => {
    const testbed = new RedisTestbed({ servers: ["a", "b"] });
    testbed.ask("a", "SET", "k", "v");
    testbed.run(SECOND);
    testbed.crash("a");
    testbed.restart("a");
    testbed.run(5 * SECOND);
    expect(testbed.value("a", "GET", "k")).toBe("nil");
    expect(testbed.value("b", "GET", "k")).toBe("nil");
  });
});

describe("the append-only file", () => {
  const afterPowerCut = (fsync: string, span: number): string | number | null => {
    const testbed = new RedisTestbed({ servers: ["a"], options: ["--appendonly", "yes", "--appendfsync", fsync] });
    testbed.ask("a", "SET", "k", "v", "PX", "100000");
    testbed.run(span);
    testbed.crash("a");
    testbed.restart("a");
    testbed.run(SECOND);
    return testbed.value("a", "GET", "k");
  };

  it("a write survives power loss at once with appendfsync always, after 1 s with everysec, and after 30 s with no", () => {
    expect(afterPowerCut("always", 0)).toBe("v");
    expect(afterPowerCut("everysec", 100 * MS)).toBe("nil");
    expect(afterPowerCut("everysec", 1_200 * MS)).toBe("v");
    expect(afterPowerCut("no", 10 * SECOND)).toBe("nil");
    expect(afterPowerCut("no", 31 * SECOND)).toBe("v");
  });

  it("with appendfsync always, no reply is sent before its fsync", () => {
    const testbed = new RedisTestbed({ servers: ["a"], options: ["--appendonly", "yes", "--appendfsync", "always"] });
    testbed.ask("a", "PING");
    testbed.send("a", "SET", "k", "v");
    testbed.run(6 * MS);
    const wrote = testbed.trace.findLast(({ event }) => "type" in event && event.type === "sync-began");
    testbed.run(SECOND);
    const answered = testbed.trace.findLast(
      ({ process, event }) => process === "a" && "type" in event && event.type === "sent",
    );
    const ended = (wrote?.event as { endsAt: number } | undefined)?.endsAt ?? Number.NaN;
    expect(answered?.at).toBeGreaterThanOrEqual(ended);
  });

  it("a torn tail and an incomplete transaction are truncated, and expiry times stay absolute", () => {
    for (let seed = 1; seed <= 12; seed += 1) {
      const options = ["--appendonly", "yes", "--appendfsync", "no"];
      const testbed = new RedisTestbed({ servers: ["a"], options, tornWrites: true, seed });
      testbed.ask("a", "SET", "first", "1", "PX", "60000");
      testbed.run(31 * SECOND);
      testbed.ask("a", "EVAL", "redis.call('set','x','1') redis.call('set','y','1')", "0");
      testbed.crash("a");
      testbed.restart("a");
      testbed.run(100 * MS);
      expect(testbed.value("a", "GET", "x")).toBe(testbed.value("a", "GET", "y"));
      expect(testbed.value("a", "PTTL", "first")).toBeLessThan(29_000);
      expect(testbed.value("a", "SET", "later", "1")).toBe("OK");
    }
  });

  it("power loss during a rewrite loses nothing that the old file had", () => {
    for (let seed = 1; seed <= 12; seed += 1) {
      const options = ["--appendonly", "yes", "--appendfsync", "no"];
      const testbed = new RedisTestbed({ servers: ["a"], options, tornWrites: true, seed });
      testbed.ask("a", "SET", "first", "1", "PX", "60000");
      testbed.run(31 * SECOND);
      testbed.send("a", "BGREWRITEAOF");
      testbed.run(5 * MS + 500);
      testbed.crash("a");
      testbed.restart("a");
      testbed.run(100 * MS);
      expect(testbed.value("a", "GET", "first")).toBe("1");
      expect(testbed.value("a", "PTTL", "first")).toBeLessThan(29_000);
    }
  });

  it("a rewritten file holds every kind of value", () => {
    const options = ["--appendonly", "yes", "--appendfsync", "always"];
    const testbed = new RedisTestbed({ servers: ["a"], options });
    testbed.ask("a", "SELECT", "3");
    testbed.ask("a", "SET", "s", "text", "PX", "100000");
    testbed.ask("a", "HSET", "h", "f", "1");
    testbed.ask("a", "RPUSH", "l", "1", "2");
    testbed.ask("a", "SADD", "set", "m");
    testbed.ask("a", "ZADD", "z", "1.5", "m");
    testbed.ask("a", "BGREWRITEAOF");
    testbed.ask("a", "INCR", "n");
    testbed.run(SECOND);
    testbed.crash("a");
    testbed.restart("a");
    testbed.run(SECOND);
    testbed.ask("a", "SELECT", "3");
    expect(testbed.value("a", "DBSIZE")).toBe(6);
    expect(testbed.value("a", "TTL", "s")).toBeGreaterThan(90);
    expect(testbed.value("a", "ZSCORE", "z", "m")).toBe("1.5");
    expect(testbed.ask("a", "LRANGE", "l", "0", "-1")).toMatchObject({ items: [{ value: "1" }, { value: "2" }] });
  });
});

describe("time", () => {
  const jump = (jumpUs: number) => ({ type: "clock", process: "a" as ProcessId, driftPpm: 0, jumpUs }) as const;

  it("story 14 (b): a forward jump of the server's clock expires the lock at once, and a backward jump extends it", () => {
    const testbed = new RedisTestbed({ servers: ["a"] });
    testbed.ask("a", ...acquireCommand("lock", "A", 10_000));
    testbed.does(jump(60 * SECOND));
    testbed.run(200 * MS);
    expect(testbed.events("a")).toContainEqual({ type: "redis-key-gone", db: 0, key: "lock", why: "expired" });
    expect(testbed.value("a", ...acquireCommand("lock", "B", 10_000))).toBe("OK");
    testbed.does(jump(-60 * SECOND));
    testbed.run(40 * SECOND);
    expect(testbed.value("a", "GET", "lock")).toBe("B");
  });

  it("a blocking pop ends at its timeout, and one that was served leaves nothing behind", () => {
    const testbed = new RedisTestbed({ servers: ["a"] });
    const began = testbed.now;
    expect(testbed.ask("a", "BLPOP", "q", "0.5")).toEqual({ type: "nilarray" });
    expect(testbed.now - began).toBeGreaterThanOrEqual(500 * MS);
    testbed.ask("a", "RPUSH", "q", "x");
    expect(testbed.ask("a", "BLPOP", "q", "0.5")).toMatchObject({ items: [{ value: "q" }, { value: "x" }] });
    expect(testbed.value("a", "EXISTS", "q")).toBe(0);
  });

  it("DEBUG SLEEP blocks all clients, and they are served afterwards", () => {
    const testbed = new RedisTestbed({ servers: ["a"] });
    testbed.send("a", "DEBUG", "SLEEP", "2");
    const began = testbed.now;
    expect(testbed.value("a", "PING")).toBe("PONG");
    expect(testbed.now - began).toBeGreaterThanOrEqual(2 * SECOND);
  });
});

describe("a run", () => {
  it("resumed from a checkpoint equals an uninterrupted run", () => {
    const config = { servers: ["a", "b", "c"], downAfter: 2 * SECOND, options: ["--appendonly", "yes"] };
    const play = (testbed: RedisTestbed): void => {
      testbed.ask("a", "HSET", "h", "f", "2");
      expect(testbed.value("a", "FCALL", "one", "0")).toBe(1);
      testbed.ask("a", "WAITAOF", "1", "2", "3000");
      testbed.ask("a", "EVAL", RELEASE_SCRIPT, "1", "lock", "A");
      testbed.run(2 * SECOND);
      testbed.crash("a");
      testbed.run(10 * SECOND);
    };
    const first = new RedisTestbed(config);
    first.ask("a", "FUNCTION", "LOAD", "#!lua name=l\nredis.register_function('one', function() return 1 end)");
    first.ask("a", "HSET", "h", "f", "1");
    first.ask("a", ...acquireCommand("lock", "A", 5_000));
    const saved = structuredClone(first.state());
    const shared = first.state();
    const { length } = first.trace;
    play(first);
    for (const state of [saved, shared]) {
      const second = new RedisTestbed(config, state);
      play(second);
      expect(second.trace).toEqual(first.trace.slice(length));
    }
  });
});

it("a replica promoted before any write replicates its later writes to the other replica", () => {
  const testbed = new RedisTestbed({ servers: ["a", "b", "c"] });
  testbed.run(SECOND);
  testbed.ask("b", "REPLICAOF", "NO", "ONE");
  testbed.ask("b", "SET", "lock", "A");
  testbed.ask("c", "REPLICAOF", "b", "6379");
  testbed.run(2 * SECOND);
  expect(testbed.value("c", "GET", "lock")).toBe("A");
});
