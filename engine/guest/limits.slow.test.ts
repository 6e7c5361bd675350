/** Each runaway program ends with a message and its line, twice in the same way, and leaves the runtime usable. */
import { expect, it } from "vitest";
import { effectsOf, programOf } from "./testing.ts";

const NESTED = "let a = []; for (let i = 0; i < 20_000; i++) a = [a];";
const [STEPS, FLOOD, DEEP] = [/too many steps/, /too many calls/, /stack overflow|nested too deeply/];

it.each([
  ["for (;;) {}", STEPS],
  ["for (;;) try { while (true) {} } catch {}", STEPS],
  ["for (;;) (async () => { for (;;) {} })().catch(() => {});", STEPS],
  ["for (;;) await null;", STEPS],
  ["const f = () => void Promise.resolve().then(f, f); f(); await sleep(1);", STEPS],
  ['/^(a+)+$/.test("a".repeat(50) + "b");', STEPS],
  ["for (;;) await sleep(0);", /too many/],
  ["const f = () => setImmediate(f); f(); await sleep(1);", FLOOD],
  ["for (;;) counter.read();", /too many|memory/],
  ['for (;;) console.log("x".repeat(100_000));', /too much data/],
  ['const a = []; for (;;) try { a.push("x".repeat(10_000) + a.length); } catch {}', /out of memory/],
  ["new Uint8Array(1e9);", /out of memory/],
  ["const f = (n: number): number => f(n + 1) + 1; f(0);", DEEP],
  ["const f = async () => { await f(); }; await f();", DEEP],
  ["const o = { get x() { return this.x; } }; o.x;", DEEP],
  ["const f = () => [1, 2].sort(f); f();", DEEP],
  ['JSON.parse("[".repeat(100_000));', DEEP],
  [`${NESTED} JSON.stringify(a);`, DEEP],
  [`${NESTED} a.flat(Infinity);`, DEEP],
  ["let p = {}; for (let i = 0; i < 20_000; i++) p = new Proxy(p, {}); p.x;", DEEP],
  ['eval("(".repeat(100_000));', DEEP],
])("%s", (body, message) => {
  const healthy = programOf("await sleep(5); console.log(Date.now(), Math.random());");
  const before = effectsOf(healthy);
  const effects = effectsOf(programOf(body));
  expect(effects.at(-1)).toEqual({ type: "failed", line: 3, isRefusal: true, message: expect.stringMatching(message) });
  expect(effectsOf(programOf(body))).toEqual(effects);
  expect(effectsOf(healthy)).toEqual(before);
});
