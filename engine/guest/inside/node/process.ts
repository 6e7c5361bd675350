/** `process`, `console`, `performance` and `node:os`, as on a Linux host with an empty environment. */
import EventEmitter from "events";
import { emit, hooks, nextTick, state, unsupported } from "../kernel.ts";
import { show } from "../show.ts";
import { withGaps } from "./gaps.ts";

const log = (...parts: unknown[]): void =>
  emit({ type: "log", text: parts.map((part) => (typeof part === "string" ? part : show(part))).join(" ") });

export const console = withGaps("console", {
  ...Object.fromEntries(["log", "info", "warn", "error", "debug", "trace", "dir", "table"].map((name) => [name, log])),
  assert: (isTrue: unknown, ...parts: unknown[]): void => (isTrue ? undefined : log("Assertion failed:", ...parts)),
});

let timeOrigin: number | undefined;
export const performance = withGaps("performance", {
  now: (): number => state.mono,
  get timeOrigin(): number {
    return (timeOrigin ??= Date.now() - state.mono);
  },
});

export const os = {
  hostname: (): string => `host-${state.start.me.toLowerCase()}`,
  platform: (): string => "linux",
  arch: (): string => "x64",
  EOL: "\n",
  devNull: "/dev/null",
};

const output = withGaps("process.stdout", {
  write(text: unknown, ...rest: unknown[]): boolean {
    const done = rest.at(-1);
    log(String(text).trimEnd());
    if (typeof done === "function") nextTick(done as () => void);
    return true;
  },
});

const nanoseconds = (): number => Math.round(state.mono * 1e6);

function hrtime([seconds, nanos]: readonly [number, number] = [0, 0]): number[] {
  const elapsed = nanoseconds() - seconds * 1e9 - nanos;
  return [Math.floor(elapsed / 1e9), elapsed % 1e9];
}

const unset = new Set<string>();
const env = new Proxy<Record<string | symbol, string>>(
  {},
  {
    get(values, name) {
      if (typeof name === "string" && !(name in values) && !unset.has(name) && state.start.me !== "") {
        unset.add(name);
        emit({ type: "unset", name });
      }
      return values[name];
    },
    set: (values, name, value) => Reflect.set(values, name, String(value)),
  },
);

export const process = Object.assign(new EventEmitter(), {
  env,
  nextTick,
  hrtime: Object.assign(hrtime, { bigint: (): bigint => BigInt(nanoseconds()) }),
  uptime: (): number => state.mono / 1_000,
  cwd: (): string => "/",
  emitWarning: log,
  stdout: output,
  stderr: output,
  version: "v22.0.0",
  versions: { node: "22.0.0" },
  platform: os.platform(),
  arch: os.arch(),
  title: "node",
  argv: ["node", "program.ts"],
  argv0: "node",
  execPath: "node",
  ppid: 1,
  debugPort: 9229,
  sourceMapsEnabled: false,
});
Object.defineProperty(process, "pid", { enumerable: true, get: () => 1_000 + ((state.start.seed[0] ?? 0) & 0x7fff) });
// A client never exits, so a release in this listener would be missed. A listener for `exit` cannot await one.
process.on("newListener", (name) => name === "beforeExit" && unsupported("The event beforeExit"));
hooks.notify = (name, ...args) => process.emit(name, ...args);
