/** Node's timers, on the simulated clock. */
import { emit, expect, fail, forget, statementLine } from "./kernel.ts";

type Callback = (...args: unknown[]) => unknown;

/** How many timers have fired. */
export const tally = { timers: 0 };

/** An object, as in Node, because libraries call `unref` on it. */
class Timeout {
  #id = 0;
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
    this.close();
    this.#id = expect<"due">(() => {
      forget(this.#id);
      tally.timers += 1;
      if (this.#kind === "repeats") this.refresh();
      // QuickJS's binding reports no unhandled rejections. This is how `redis-semaphore` reports a lost lock.
      const result = this.#callback();
      if (result instanceof Promise) result.catch(fail);
    });
    emit({ type: "set-timer", id: this.#id, ms: this.#ms, isSleep: this.#kind === "sleep" }, statementLine());
    return this;
  }

  close(): void {
    if (forget(this.#id)) emit({ type: "clear-timer", id: this.#id }, 0);
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }
}

/** Node's rule: a delay that is out of range is 1 ms. */
const delayOf = (ms = 1): number => (ms >= 1 && ms < 2 ** 31 ? Math.trunc(ms) : 1);
const clear = (timer: unknown): void => (timer instanceof Timeout ? timer.close() : undefined);

export const timers = {
  setTimeout: (f: Callback, ms?: number, ...args: unknown[]) => new Timeout(() => f(...args), delayOf(ms), "once"),
  setInterval: (f: Callback, ms?: number, ...args: unknown[]) => new Timeout(() => f(...args), delayOf(ms), "repeats"),
  setImmediate: (f: Callback, ...args: unknown[]) => new Timeout(() => f(...args), 0, "once"),
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate: clear,
};

export function delay<T>(ms?: number, value?: T, { signal }: { signal?: AbortSignal } = {}): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const onAbort = (): void => {
      timer.close();
      reject(signal?.reason);
    };
    const onDue = (): void => {
      signal?.removeEventListener("abort", onAbort);
      resolve(value);
    };
    const timer = new Timeout(onDue, delayOf(ms), "sleep");
    signal?.addEventListener("abort", onAbort);
  });
}
