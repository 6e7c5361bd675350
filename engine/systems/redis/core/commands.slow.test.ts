import { describe, expect, it } from "vitest";
import { MS, SECOND } from "../../../base/units.ts";
import { textToBytes } from "./bytes.ts";
import { globMatches } from "./glob.ts";
import { addLongDouble } from "./long-double.ts";
import { double, formatDouble } from "./numbers.ts";
import { judgeRedlock, quorum, validity } from "./recipes.ts";
import { RedisTestbed } from "./testing.ts";
import { rulesOf } from "./releases.ts";

const server = (): ((...args: readonly string[]) => unknown) => {
  const testbed = new RedisTestbed({ servers: ["a"] });
  return (...args) => testbed.value("a", ...args);
};

describe("helpers", () => {
  it("glob patterns support classes, ranges and escapes; many stars cost at most pattern × text", () => {
    expect(globMatches("h[^e]llo*", "hallo")).toBe(true);
    expect(globMatches("h[a-b]?", "hbx")).toBe(true);
    expect(globMatches("\\*", "x")).toBe(false);
    expect(globMatches("a*b*c", "aXbYc")).toBe(true);
    expect(globMatches("a*a*a*a*a*a*a*a*a*a*b", "a".repeat(5_000))).toBe(false);
    expect(globMatches(`*${"a".repeat(200_000)}b`, `${"a".repeat(400_000)}b`), "over the limit").toBe(false);
  });

  it("long doubles are formatted as on x86", () => {
    expect(addLongDouble("10.5", "0.1")).toEqual({ value: "10.6" });
    expect(addLongDouble("5.0e3", "2.0e2")).toEqual({ value: "5200" });
    expect(addLongDouble("0", "-0.000001")).toEqual({ value: "-0.000001" });
    expect(addLongDouble("1", "x")).toBe("not-a-float");
  });

  it("scores are answered with 17 digits", () => {
    expect([0.1, 3, -2.5, 1e21, 1e-5].map((value) => formatDouble(value, rulesOf("7.0.15")))).toEqual([
      "0.10000000000000001",
      "3",
      "-2.5",
      "1e+21",
      "1.0000000000000001e-05",
    ]);
  });

  it("a score that overflows a double is invalid, but infinity is valid", () => {
    for (const text of ["1e500", "-1e999", "1e-400"]) expect(() => double(text)).toThrow("not a valid float");
    const { POSITIVE_INFINITY, NEGATIVE_INFINITY } = Number;
    expect(["inf", "-Infinity", "0e-999", "1e-310"].map((text) => double(text))).toEqual([
      POSITIVE_INFINITY,
      NEGATIVE_INFINITY,
      0,
      1e-310,
    ]);
  });

  it("Redlock needs a majority within the validity time that is left after drift", () => {
    expect([1, 2, 3, 4, 5].map(quorum)).toEqual([1, 2, 2, 3, 3]);
    expect(validity(10_000, 50)).toBe(10_000 - 50 - 102);
    expect(judgeRedlock(5, 2, 10_000, 10)).toMatchObject({ type: "failed", why: "no-quorum", needed: 3 });
    expect(judgeRedlock(5, 3, 10_000, 9_900)).toMatchObject({ type: "failed", why: "no-time-left" });
    expect(judgeRedlock(5, 3, 10_000, 10)).toEqual({ type: "acquired", validMs: 9_888 });
  });
});

describe("commands", () => {
  it("counters are 64 bits wide, and report overflow", () => {
    const redis = server();
    redis("SET", "n", "9223372036854775806");
    redis("INCR", "n");
    expect(redis("GET", "n")).toBe("9223372036854775807");
    expect(redis("INCR", "n")).toBe("ERR increment or decrement would overflow");
  });

  it("non-ASCII strings are measured in bytes and returned as text", () => {
    const redis = server();
    redis("SET", "k", "naïve €");
    expect(redis("STRLEN", "k")).toBe(textToBytes("naïve €").length);
    expect(redis("GET", "k")).toBe("naïve €");
  });

  it("a cursor scan returns every key that remains, despite concurrent additions and removals", () => {
    const testbed = new RedisTestbed({ servers: ["a"] });
    for (let i = 0; i < 40; i += 1) testbed.ask("a", "SET", `k${i}`, "v");
    const met = new Set<string>();
    let cursor = "0";
    do {
      const reply = testbed.ask("a", "SCAN", cursor, "COUNT", "7");
      if (reply?.type !== "array") throw new Error("SCAN answers two items");
      const [next, names] = reply.items;
      cursor = next?.type === "bulk" ? next.value : "0";
      for (const name of names?.type === "array" ? names.items : []) met.add(name.type === "bulk" ? name.value : "");
      testbed.ask("a", "SET", `new${met.size}`, "v");
      testbed.ask("a", "DEL", `new${met.size - 7}`);
    } while (cursor !== "0");
    for (let i = 0; i < 40; i += 1) expect(met).toContain(`k${i}`);
  });

  it("an expired key is removed by the first background cycle after its expiry", () => {
    const testbed = new RedisTestbed({ servers: ["a"] });
    testbed.ask("a", "SET", "k", "v", "PX", "1000");
    testbed.run(900 * MS);
    expect(testbed.value("a", "DBSIZE")).toBe(1);
    testbed.run(300 * MS);
    expect(testbed.value("a", "DBSIZE")).toBe(0);
  });

  it("WATCH: EXEC aborts if the key expires after WATCH, but not if it had already expired", () => {
    const testbed = new RedisTestbed({ servers: ["a"] });
    testbed.ask("a", "DEBUG", "SET-ACTIVE-EXPIRE", "0");
    const exec = (): unknown => {
      testbed.ask("a", "MULTI");
      testbed.ask("a", "PING");
      return testbed.value("a", "EXEC");
    };
    testbed.ask("a", "SET", "k", "v", "PX", "500");
    testbed.ask("a", "WATCH", "k");
    testbed.run(SECOND);
    expect(exec()).toBe("nilarray");
    testbed.ask("a", "WATCH", "k");
    expect(exec()).toBe("array");
    testbed.ask("a", "WATCH", "k");
    testbed.ask("a", "GET", "k");
    expect(testbed.value("a", "DBSIZE")).toBe(0);
    expect(exec()).toBe("array");
  });

  it("WATCH: an already expired key that is removed and set again counts as changed", () => {
    const testbed = new RedisTestbed({ servers: ["a"] });
    testbed.ask("a", "DEBUG", "SET-ACTIVE-EXPIRE", "0");
    testbed.ask("a", "SET", "k", "v", "PX", "500");
    testbed.run(SECOND);
    testbed.ask("a", "WATCH", "k");
    testbed.ask("a", "SETNX", "k", "w");
    testbed.ask("a", "MULTI");
    expect(testbed.value("a", "EXEC")).toBe("nilarray");
  });

  it("a client whose reply times out fails the call and reconnects", () => {
    const testbed = new RedisTestbed({ servers: ["a"] });
    testbed.ask("a", "PING");
    testbed.ask("a", "DEBUG", "SLEEP", "0");
    testbed.cut("a", "client");
    const ticket = testbed.client.conn("a").call(["SET", "k", "v"], testbed.now, SECOND);
    testbed.send("a", "PING");
    testbed.run(3 * SECOND);
    expect(testbed.client.events).toContainEqual({ type: "lost", from: "a", ticket, sent: true, why: "timeout" });
    testbed.does({ type: "heal" });
    testbed.run(5 * SECOND);
    expect(testbed.client.events.at(-1)).toMatchObject({ type: "connected" });
  });
});

describe("scripts", () => {
  const run = (source: string, ...args: readonly string[]): unknown => server()("EVAL", source, "0", ...args);

  it("closures, loops and metatables work as in Lua 5.1", () => {
    expect(run("local t = {} for i = 1, 3 do t[i] = function() return i end end return t[1]() + t[3]()")).toBe(4);
    expect(run("local function fib(n) if n < 2 then return n end return fib(n-1) + fib(n-2) end return fib(15)")).toBe(
      610,
    );
    expect(run("local v = setmetatable({}, {__add = function(a, b) return 7 end}) return v + 1")).toBe(7);
    expect(run("local s = 0 repeat local x = s s = s + 1 until x >= 4 return s")).toBe(5);
    expect(run("return (string.gsub('hello world', '(%w+)', '<%1>'))")).toBe("<hello> <world>");
    expect(run("return tostring(2^53) .. ' ' .. 1e15 .. ' ' .. 0.1")).toBe("9.007199254741e+15 1e+15 0.1");
  });

  it("an infinite script is terminated", () => {
    expect(run("while true do end")).toMatch(/budget of steps/);
    expect(run("local ok = pcall(function() while true do end end) while true do end")).toMatch(/budget of steps/);
    expect(run("local n = 0 for i = 1, 1000 do n = n + #string.rep('x', 1e7) end return n")).toMatch(/budget of steps/);
    expect(run("local function f() return f() + 1 end return f()")).toMatch(/stack overflow/);
    expect(run("return string.rep('x', 1e9)")).toMatch(/too large/);
    expect(run("return string.find(string.rep('a', 50000), string.rep('a-', 200) .. 'b')")).toMatch(/too complex/);
  });

  it("Lua return values become replies: numbers are truncated, and a list ends at its first nil", () => {
    const redis = new RedisTestbed({ servers: ["a"] });
    expect(redis.ask("a", "EVAL", "return {3.99, 'x', true, {ok='fine'}, nil, 4}", "0")).toEqual({
      type: "array",
      items: [
        { type: "int", value: 3 },
        { type: "bulk", value: "x" },
        { type: "int", value: 1 },
        { type: "status", value: "fine" },
      ],
    });
  });
});
