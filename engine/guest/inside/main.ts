/** The first script of every guest: Node's globals and the table of modules. */
import { Buffer } from "buffer";
import EventEmitter from "events";
import { AbortController, AbortSignal } from "./abort.ts";
import { crypto, random } from "./crypto.ts";
import * as kernel from "./kernel.ts";
import { lab } from "./lab.ts";
import { show } from "./show.ts";
import { delay, timers } from "./timers.ts";

const { emit, entries, fail, probes, state } = kernel;

const modules = new Map<string, object>([
  ["lockstep/lab", lab],
  // The stand-ins are bundled with their libraries, and find the kernel here.
  ["lockstep:kernel", kernel],
  ["buffer", { Buffer }],
  ["crypto", crypto],
  ["events", EventEmitter],
  ["os", { hostname: () => `host-${state.start.me.toLowerCase()}` }],
  ["timers/promises", { setTimeout: delay }],
  // Two dependencies of the libraries.
  ["debug", () => () => {}],
  ["node-abort-controller", { AbortController }],
]);
const load = (name: string): object | undefined => modules.get(name.replace(/^node:/, ""));
const log = (...parts: unknown[]): void =>
  emit({ type: "log", text: parts.map((part) => (typeof part === "string" ? part : show(part))).join(" ") });
const queueMicrotask = (f: () => void): void => void Promise.resolve().then(f).catch(fail);

Math.random = random;
Object.assign(globalThis, timers, {
  AbortController,
  AbortSignal,
  Buffer,
  crypto,
  queueMicrotask,
  global: globalThis,
  console: { log, info: log, warn: log, error: log, debug: log },
  performance: { now: () => state.mono },
  process: {
    env: {},
    exit: () => kernel.unsupported("process.exit"),
    nextTick: (f: (...args: unknown[]) => void, ...args: unknown[]): void => queueMicrotask(() => f(...args)),
    get pid(): number {
      return 1_000 + ((state.start.seed[0] ?? 0) & 0x7fff);
    },
    hrtime: { bigint: (): bigint => BigInt(Math.round(state.mono * 1e6)) },
  },
  __probes: probes,
  __load: load,
  __entries: {
    ...entries,
    define(name: string, body: (require: unknown, module: object, exports: object) => void): void {
      const module = { exports: {} };
      body(load, module, module.exports);
      modules.set(name, module.exports);
    },
    /** The text of an ES module that re-exports a module of the table. */
    facade(name: string): string {
      const names = Object.keys(load(name) ?? kernel.unsupported(`The module "${name}"`)).filter(
        (key) => key !== "default" && /^[A-Za-z]\w*$/.test(key),
      );
      return `const m = __load(${JSON.stringify(name)}); export default m.default ?? m; export const { ${names.join()} } = m;`;
    },
  },
});
