/** The guest behaves as the Node that runs this test does, or ends the check. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { SECOND_SECTION } from "../labs/own/source.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import { ownLab } from "../verify/search/own/lab.ts";
import { runAlone } from "../verify/search/own/runs.ts";
import { NODE_MODULES } from "./compile.ts";
import { effectsOf, labOfText, programOf } from "./testing.ts";

const REDIS = 'import Redis from "ioredis"; import Redlock from "redlock"; const r = new Redis();';
const ETCD = 'import { Etcd3 } from "etcd3";';
const shape = (name: string) => readFileSync(`e2e/fixtures/own-locks/shapes/${name}.js.txt`, "utf8");
const inNode = (input: string) =>
  execFileSync(process.execPath, ["--no-warnings", "--input-type=module"], { input, encoding: "utf8" }).trim();
const outputOf = (body: string, imports?: string) =>
  effectsOf(programOf(body, imports)).flatMap((one) =>
    one.type === "failed"
      ? `${one.isRefusal ? "refused" : "failed"} ${one.line} ${one.message}`
      : one.type === "log"
        ? one.text
        : [],
  );

it.each([
  "globalThis",
  "console",
  "Object",
  "Array",
  "Promise",
  "Error",
  "Math",
  "JSON",
  "Buffer",
  "AbortSignal",
  ...NODE_MODULES.map((name) => `await import("node:${name}")`),
])(
  "each name of %s has Node's type or is refused",
  (owner) => {
    const types: [string, string][] = JSON.parse(
      inNode(`const o = ${owner};
    const names = Object.getOwnPropertyNames(o).filter((name) => !/^_|^prepareStackTrace$/.test(name) && o[name] != null);
    console.log(JSON.stringify(names.map((name) => [name, typeof o[name]])));`),
    );
    const wrong = types.filter(([name, type]) => {
      const [output] = outputOf(
        `const x = (${owner}).${name}; try { if (typeof x === "undefined") x(); } catch {} console.log(typeof x);`,
      );
      return output !== type && !(output?.startsWith("refused 3") && output.includes(`${name} is not supported`));
    });
    expect(wrong).toEqual([]);
  },
  60_000,
);

it.each([
  "T.setTimeout(9, 0, { signal: AbortSignal.timeout(1) }).catch((e) => [e.name, e.code, e.cause.code, e.cause instanceof DOMException])",
  'E.once(new E(), "x", { signal: AbortSignal.abort(1) }).catch((e) => e.code)',
  '[(await promisify(C.randomBytes)(4)).length, await promisify(setTimeout)(1, "v")]',
  "{ let n = 0; const t = setTimeout(() => n++, 1); clearTimeout(+t); t.refresh(); await T.setTimeout(9); return [n, t.unref().hasRef()]; }",
  '{ const a = []; const f = () => { queueMicrotask(() => a.push("job")); process.nextTick(() => a.push("tick")); }; f(); setTimeout(f); await T.setTimeout(9); return a; }',
  "{ let n = 0; for await (const x of T.setInterval(1, 2)) if ((n += x) > 4) return n; }",
  '["sha1", "sha256", "md5"].map((h) => [C.createHash(h).update(Buffer.from([255])).digest(), C.createHmac(h, "k").update("é").digest("base64url")])',
  '[Buffer.from("-_8", "base64url"), btoa("é"), atob("6Q"), new TextDecoder().decode(new TextEncoder().encode("é"))]',
  '{ const u = new URL("redis://u:p@h:1/2?a=b+c"); return [u, u.port, u.searchParams.get("a"), URL.canParse("x")]; }',
  '{ const p = await import("node:path"); const all = ["", "/", "a/", "/a//b.c/", "../a/./.b", "a/../..", "//a", "/a/b/.."]; const results = all.map((a) => [p.normalize(a), p.dirname(a), p.basename(a, ".c"), p.extname(a), all.map((b) => [p.join(a, b), p.resolve("/x", a, b), p.relative("/" + a, "/" + b)])]); return C.createHash("md5").update(JSON.stringify(results)).digest("hex"); }',
  '{ const { default: a } = await import("node:assert/strict"); a(1); try { a.equal(1, "1", "no"); } catch (e) { return [e.name, e.code]; } }',
  "structuredClone(new Map([[1, new Date(0)]])).get(1)",
  '{ let n = 0; const t = new EventTarget(); t.addEventListener("a", () => n++, { once: true }); for (const x of "aab") t.dispatchEvent(new Event(x)); return n; }',
  "{ const o = { a: 1, f() { return this.a; } }; return [(o?.f)(), o.g?.().h(), delete o?.a, o.a, typeof(nothing)]; }",
  'new Promise((resolve) => { process.on("unhandledRejection", resolve); Promise.reject(7); })',
  'new Promise((resolve) => { process.on("uncaughtException", resolve); setTimeout(() => { throw 7; }); })',
  "{ const p = Promise.reject(1); await new Promise(process.nextTick); try { await p; } catch (e) { return e; } }",
  "{ await Promise.race([1, T.setTimeout(1).then(() => null.x)]); await Promise.allSettled([Promise.reject(1)]); return T.setTimeout(9, 1); }",
  "{ async function* g() { yield Promise.reject(1); } for (const s of [g, () => [Promise.reject(2)]]) try { for await (const x of s()); } catch {} return 1; }",
])("as in Node: %s", (code) => {
  const imports =
    'import T from "timers/promises"; import E from "events"; import C from "crypto"; import { promisify } from "util";';
  const body = `console.log(JSON.stringify(await (async () => ${code})()));`;
  expect(outputOf(body, imports)).toEqual([inNode(imports + body)]);
});

it.each([
  [
    "const f = async () => { await sleep(1); throw Error('x'); };\nf();\nawait sleep(9);",
    /^failed 4 Unhandled rejection: Error: x/,
  ],
  ["const p = Promise.reject(1);\nawait sleep(1); p.catch(() => {});", /^failed 3 Unhandled rejection/],
  ["[1].forEach(async () => {\nnull.x; });", /^failed 4 Unhandled rejection: TypeError/],
  [
    "class B extends Error { constructor() { super(); Error.captureStackTrace(this, B); } }\nthrow new B();",
    /^failed 4 B/,
  ],
  ["class B extends Error {}\ntry { await Promise.reject(new B()); } catch (e) {\nthrow e; }", /^failed 4 B/],
  ["try { new Intl.NumberFormat(); } catch {}", /^refused 3 Intl/],
  ["const f = () => f() + 1; try { f(); } catch {}", /^refused 3 .*stack overflow/],
])("ends the client: %s", (body, output) => {
  expect(outputOf(body)).toEqual([expect.stringMatching(output)]);
});

it("names the line of a release that nothing awaits", () => {
  const text = shape("floating-release").replace("critical(work);", 'critical(work); await redis.del("job");');
  expect(ownLab(ALL_SYSTEMS, text)).toEqual({
    line: 12,
    untested: expect.stringMatching(/^Unhandled rejection: Exec/),
  });
});

it.each([
  ["await Promise.all([f(), f()]);", true],
  ["await Promise.all([f(), sleep(20).then(f)]);", true],
  ["await new Promise((go) => critical(() => (go(), work()))) ?? await f();", true],
  ["await f(); await f();", false],
  ["await critical(async () => { await r.ping(); await sleep(1); await f(); await f(); });", false],
  ['await critical(() => new Redlock([r]).using(["b"], 5000, f));', false],
  ["const gate = sleep(50); await critical(() => gate.then(f));", false],
  ["const gate = sleep(50); await critical(async () => (await gate) ?? f());", false],
  ['setTimeout(() => r.emit("x"), 50); await critical(() => new Promise((go) => r.on("x", () => go(f()))));', false],
])("%s opens a second section: %s", (body, isSecond) => {
  const { events } = runAlone(ALL_SYSTEMS, labOfText(programOf(`const f = () => critical(work);\n${body}`, REDIS)), 0);
  const lines = events.flatMap(({ event }) =>
    event.type === "program-knows" && event.name === SECOND_SECTION ? event.value : [],
  );
  expect(lines).toEqual(isSecond ? ["3"] : []);
});

it.each([
  [/semaphore: it admits 2 /, 0, shape("semaphore")],
  [/semaphore: it admits 6 /, 0, shape("semaphore").replace('"job", 2', '"job", 50')],
  [
    /semaphore: it admits 3 /,
    0,
    programOf('if (await r.incr("n") <= 3) await critical(work); await r.decr("n");', REDIS),
  ],
  [/contacts no server.*process.env.REDIS_URL = /, 5, shape("env-guard")],
  [/contacts no server/, 0, programOf("await critical(work);")],
  [/reply "ERR syntax error". It logged "ReplyError/, 9, shape("swallowed-error")],
  [/reply ".*lease not found/, 3, programOf('await new Etcd3().put("a").lease("7").exec().catch(() => {});', ETCD)],
  [/using declaration/, 3, programOf("await using lock = f();")],
  [/captureRejections/, 3, programOf("new E({ captureRejections: true });")],
  [/decorator/, 3, programOf("@Injectable() class A {}")],
  [/namespace/, 2, programOf("N.a;", "\nnamespace N { export const a = 1; }")],
])("is not tested: %s", (message, line, text) => {
  expect(ownLab(ALL_SYSTEMS, text)).toEqual({ line, untested: expect.stringMatching(message) });
});

it.each([
  ["one permit", "own-redis", shape("semaphore").replace('"job", 2', '"job", 1')],
  ["a short TTL", "own-redis", shape("ttl-60-ms")],
  ["a variable that it sets", "own-redis", `process.env.REDIS_URL = "redis://h";${shape("env-guard")}`],
  [
    "foreign types",
    "own-redis",
    programOf("let a: Logger; await critical(work);", `${REDIS} import { Logger } from "pino";`),
  ],
  [
    "two names of one host",
    "own-redis",
    programOf('await new Redis("127.0.0.1").ping(); await critical(work);', REDIS),
  ],
  [
    "a password",
    "own-etcd",
    programOf(
      'await new Etcd3({ hosts: "h", auth: { username: "u", password: "p" } }).lock("a").do(() => critical(work));',
      ETCD,
    ),
  ],
])("a program with %s is tested", (_, system, text) => {
  expect(labOfText(text).system).toBe(system);
});
