/** Node's timers, on the simulated clock. */
import { emit, expect, forget, statementLine } from "./kernel.ts";
import { abortError } from "./node/events.ts";

type Callback = (...args: unknown[]) => unknown;

/** How many timers have fired. */
export const tally = { timers: 0 };

/** The timers that were converted to numbers, which `clearTimeout` also takes. */
const numbered = new Map<number, Timeout>();

/** An object, as in Node, because libraries call `unref` on it. */
class Timeout {
  #id = 0;
  #number = 0;
  #isCleared = false;
  #hasRef = true;
  readonly #callback: () => unknown;
  readonly #ms: number;
  readonly #kind: "once" | "repeats" | "sleep";

  constructor(callback: () => unknown, ms: number, kind: "once" | "repeats" | "sleep") {
    this.#callback = callback;
    this.#ms = ms;
    this.#kind = kind;
    this.refresh();
  }

  refresh(): this {
    if (this.#isCleared) return this;
    this.#cancel();
    this.#id = expect<"due">(() => {
      forget(this.#id);
      tally.timers += 1;
      if (this.#kind === "repeats") this.refresh();
      this.#callback();
    });
    emit({ type: "set-timer", id: this.#id, ms: this.#ms, isSleep: this.#kind === "sleep" }, statementLine());
    return this;
  }

  close(): this {
    this.#isCleared = true;
    numbered.delete(this.#number);
    this.#cancel();
    return this;
  }

  [Symbol.toPrimitive](): number {
    this.#number ||= this.#id;
    numbered.set(this.#number, this);
    return this.#number;
  }

  hasRef(): boolean {
    return this.#hasRef;
  }

  #cancel(): void {
    if (forget(this.#id)) emit({ type: "clear-timer", id: this.#id }, 0);
  }

  ref(): this {
    this.#hasRef = true;
    return this;
  }

  unref(): this {
    this.#hasRef = false;
    return this;
  }
}

/** Node's rule: a delay that is out of range is 1 ms. */
const delayOf = (ms = 1): number => (ms >= 1 && ms < 2 ** 31 ? Math.trunc(ms) : 1);
const clear = (timer: unknown): void => void (timer instanceof Timeout ? timer : numbered.get(Number(timer)))?.close();

export const timers = {
  setTimeout: (f: Callback, ms?: number, ...args: unknown[]) => new Timeout(() => f(...args), delayOf(ms), "once"),
  setInterval: (f: Callback, ms?: number, ...args: unknown[]) => new Timeout(() => f(...args), delayOf(ms), "repeats"),
  setImmediate: (f: Callback, ...args: unknown[]) => new Timeout(() => f(...args), 0, "once"),
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate: clear,
};

interface Options {
  readonly signal?: AbortSignal;
}

export const delay = <T>(ms?: number, value?: T, options?: Options): Promise<T | undefined> =>
  wait(delayOf(ms), value, options);

function wait<T>(ms: number, value?: T, { signal }: Options = {}): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted) throw abortError(signal);
    const onAbort = (): void => {
      timer.close();
      reject(abortError(signal));
    };
    const onDue = (): void => {
      signal?.removeEventListener("abort", onAbort);
      resolve(value);
    };
    const timer = new Timeout(onDue, ms, "sleep");
    signal?.addEventListener("abort", onAbort);
  });
}

/** As in Node, the ticks that fall due while the consumer is busy are delivered afterwards. */
async function* interval<T>(ms?: number, value?: T, { signal }: Options = {}): AsyncGenerator<T | undefined> {
  let due = 0;
  let wake: (() => void) | undefined;
  const timer = timers.setInterval(() => {
    due += 1;
    wake?.();
  }, ms);
  const stop = (): void => {
    signal?.removeEventListener("abort", stop);
    timer.close();
    wake?.();
  };
  signal?.addEventListener("abort", stop);
  try {
    for (;;) {
      if (signal?.aborted) throw abortError(signal);
      await new Promise<void>((resolve) => (wake = resolve));
      for (; due > 0; due -= 1) yield value;
    }
  } finally {
    stop();
  }
}

export const promises = {
  setTimeout: delay,
  setImmediate: (value?: unknown, options?: Options): Promise<unknown> => wait(0, value, options),
  setInterval: interval,
  scheduler: {
    wait: (ms: number, options?: Options): Promise<unknown> => delay(ms, undefined, options),
    yield: (): Promise<unknown> => wait(0),
  },
};
for (const name of ["setTimeout", "setImmediate"] as const)
  Reflect.set(timers[name], Symbol.for("nodejs.util.promisify.custom"), promises[name]);
