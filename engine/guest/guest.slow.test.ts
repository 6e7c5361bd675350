import { describe, expect, it } from "vitest";
import { sample } from "../../e2e/fixtures/own-locks/samples.ts";
import { SOURCE_MAX } from "../labs/own/source.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import { ownLab } from "../verify/search/own/lab.ts";
import { reportCardOf } from "../verify/search/report-card.ts";
import { resultsOf, searchOf } from "../verify/search/testing.ts";
import { compile } from "./compile.ts";
import { effectsOf, labOfText, programOf, runtime, START } from "./testing.ts";

const logsOf = (text: string) => effectsOf(text).flatMap((one) => (one.type === "log" ? one.text : []));
const REDIS = 'import Redis from "ioredis";';

describe("a program", () => {
  it("runs on the simulated clocks, in UTC", () => {
    const body = "await sleep(1500); console.log(performance.now(), String(new Date()));";
    expect(logsOf(programOf(body))).toEqual(["1500 Tue Nov 14 2023 22:13:21 GMT+0000"]);
  });

  it("repeats an interval until it is cleared", () => {
    const body = `const timer = setInterval(() => console.log(performance.now()), 100);
      await sleep(350); clearInterval(timer); await sleep(200);`;
    expect(logsOf(programOf(body))).toEqual(["100", "200", "300"]);
  });

  it("may be TypeScript, with classes, races and signals", () => {
    const body = `enum Way { Slow, Fast }
      class Timer<T> { #runs = 0; constructor(private readonly ms: number) {}
        async after(value: T): Promise<T> { this.#runs += 1; await sleep(this.ms); return value; } }
      console.log(Way[await Promise.race([new Timer<Way>(20).after(Way.Slow), new Timer<Way>(10).after(Way.Fast)])]);
      const signal = AbortSignal.timeout(5) as AbortSignal;
      await new Promise((resolve) => signal.addEventListener("abort", resolve));
      console.log(signal.reason.name);`;
    expect(logsOf(programOf(body))).toEqual(["Fast", "TimeoutError"]);
  });

  it("finds nothing of its host", () => {
    const names = ["fetch", "require", "WebAssembly", "postMessage", "std", "os", "__emit", "process.binding"];
    const body = `console.log(${names.map((name) => `typeof ${name}`).join()}, Function("return typeof self")());`;
    expect(logsOf(programOf(body))).toEqual([[...names, "self"].map(() => "undefined").join(" ")]);
  });

  it("reports the lines and variables of each turn, if it is traced", () => {
    const program = compile(programOf("let n = 1;\nfor (const step of [1, 2])\nn += step;\nawait sleep(n);"));
    expect(runtime.guest(program, undefined, true).input(START, { mono: 0, wall: 0 })).toEqual([
      { type: "set-timer", id: 1, ms: 4, isSleep: true, line: 6 },
      { type: "stopped", line: 6 },
      { type: "passed", lines: [3, 4, 5, 6], variables: { n: "4" }, line: 0 },
    ]);
  });
});

it.each([
  ["a syntax error", programOf("const = 1;"), 3, /^SyntaxError/],
  ["a name declared twice", programOf("let a; let a;"), 3, /^SyntaxError.*already been declared/],
  ["a thrown error", programOf('throw new RangeError("mine");'), 3, /^RangeError: mine$/],
  ["a thrown string", programOf('await sleep(1);\nthrow "text";'), 4, /^Thrown: "text"$/],
  ["an error in a timer", programOf("setTimeout(() => null.x, 5);\nawait sleep(10);"), 3, /^TypeError/],
  ["an error at the top level", `${programOf("")}\nmissing();`, 5, /missing.* is not defined/],
  ["an unknown library", programOf("", '\nimport { Client } from "mysql2";'), 2, /"mysql2".* etcd3, ioredis, /],
  ["a module of Node", programOf("", 'import "node:fs";'), 1, /no module "node:fs"/],
  ["a dynamic import", programOf('await import("node:net").catch(() => {});'), 3, /"node:net" is not supported here/],
  ["an unknown export", programOf("nap();", '\nimport { nap } from "lockstep/lab";'), 2, /'nap'/],
  ["require", programOf('require("ioredis");'), 3, /Use import/],
  ["two systems", programOf("", `import "etcd3";\n${REDIS}`), 2, /not both/],
  ["no client", "export const client = () => {};", 0, /export default/],
  ["an empty file", "", 0, /export default/],
  ["a long file", " ".repeat(SOURCE_MAX + 1), 0, /32768 characters/],
  ["a wrong layout", `${programOf("")}\nexport const lab = { servers: 99 };`, 5, /1 to 9 servers/],
  ["no section", programOf("await sleep(1);"), 0, /never calls critical/],
  ["a wait without an end", programOf("for (;;) await sleep(1000);"), 3, /does not call critical/],
  ["sections without an end", programOf("for (;;) await critical(work);"), 3, /at most 20/],
  ["an endless loop", programOf("for (;;) {}"), 3, /too many steps/],
  [
    "what ioredis lacks, although it is caught",
    programOf("try { new Redis.Cluster([]); } catch {}", REDIS),
    3,
    /Cluster is not supported here/,
  ],
  [
    "a command that the server lacks",
    programOf('await new Redis().xadd("s", "*", "a", 1).catch(() => {});', REDIS),
    3,
    /XADD is not supported here/,
  ],
  ["a token that is no number", programOf('await counter.read("x");'), 3, /fencing token/],
  [
    "a forged effect",
    programOf('__load("lockstep:kernel").emit({ type: "set-timer", id: 1, ms: -1 });'),
    3,
    /damaged its runtime/,
  ],
  [
    "a forged frame",
    programOf(
      'const { emit } = __load("lockstep:kernel"); emit({ type: "open", id: 9, peer: "redis", address: "" }); emit({ type: "transmit", id: 9, data: { type: "cmd", n: 1, args: [{}] } });',
    ),
    3,
    /something invalid/,
  ],
])("%s is not tested", (_, text, line, message) => {
  expect(ownLab(ALL_SYSTEMS, text)).toEqual({ line, untested: expect.stringMatching(message) });
});

describe("the lab", () => {
  it.each([
    ["redis-blind-del.js", "own-redis", "job", "key", 5, false],
    ["redis-fenced.js", "own-redis", "job", "key", 5, false],
    ["redis-expiry-in-value.js", "own-redis", "job", "unknown", 5, false],
    ["semaphore-mutex.ts", "own-redis", "mutex:job", "key", 1, true],
    ["etcd-queue.ts", "own-etcd", "locks", "prefix", 5, true],
  ])("of %s is measured", (name, ...expected) => {
    const { system, lock, source, params } = labOfText(sample(name));
    expect([system, lock, source?.holder, params.ttl / 1e6, params.beatFirst !== null]).toEqual(expected);
  });

  it.each([
    ["", "new Redis(6379)", "own-redis", 1],
    ["export const lab = { servers: 3 };", "new Redis()", "own-redis", 3],
    ["export const lab = { servers: 3, independent: true };", 'new Redis("n2:6379")', "own-redlock", 3],
    ["", '["a", "b", "c"].map((host) => new Redis({ host }))[0]', "own-redlock", 3],
  ])("has the servers that `%s` and `%s` ask for", (declaration, client, system, servers) => {
    const text = programOf(`await ${client}.ping(); await critical(work);`, REDIS + declaration);
    expect(labOfText(text)).toMatchObject({ system, servers });
  });
});

describe("the card", () => {
  it("shows that a lock that reads, checks and then sets can be paused in between", () => {
    const search = searchOf(labOfText(sample("redis-get-then-set.js")));
    const card = reportCardOf(resultsOf(search, ({ kind, step }) => kind === "pause" && step === "9 SET"));
    expect(card.find(({ row, property }) => row === "pause" && property === "overlap")?.verdict).toBe("violated");
  });

  it.each([
    ["SETNX and then EXPIRE", 'if (!(await r.setnx("job", me))) return; await r.expire("job", 10);', "violated"],
    ["SET with both", 'if (!(await r.set("job", me, "EX", 10, "NX"))) return;', "held"],
  ])("shows whether a crash shuts out clients that try only once: %s", (_, acquire, verdict) => {
    const text = programOf(`const r = new Redis(); ${acquire} await critical(work); await r.del("job");`, REDIS);
    const card = reportCardOf(resultsOf(searchOf(labOfText(text)), ({ kind }) => kind === "crash"));
    expect(card.find(({ row, property }) => row === "crash" && property === "no-progress")?.verdict).toBe(verdict);
  });

  it.each([
    ["an empty section", sample("no-lock.js")],
    [
      "clients that happen to take turns",
      programOf(
        "new Redis(); await sleep(me === 'A' ? 0 : me === 'B' ? 20_000 : 40_000); await critical(() => sleep(1));",
        REDIS,
      ),
    ],
    [
      "a key that nobody reads",
      programOf(
        'const r = new Redis(); await r.set("job", me, "PX", 5000); await critical(() => sleep(1)); await r.del("job");',
        REDIS,
      ),
    ],
  ])("of a program without a lock holds nowhere: %s", (_, text) => {
    const card = reportCardOf(resultsOf(searchOf(labOfText(text)), ({ kind }) => kind === "crash"));
    expect(card.filter(({ verdict }) => verdict === "held")).toEqual([]);
  });
});
