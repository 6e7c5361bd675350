/** `AbortController` and `AbortSignal`, which QuickJS lacks. */
import { timers } from "./timers.ts";

type Listener = (event: { type: "abort"; target: AbortSignal }) => void;
const named = (name: string, message: string): Error => Object.assign(new Error(message), { name });
const ABORT = Symbol("abort");

/** Not frozen: `redlock` assigns `signal.error`. */
export class AbortSignal {
  aborted = false;
  reason: unknown;
  onabort: Listener | null = null;
  readonly #listeners = new Set<Listener>();

  static abort(reason?: unknown): AbortSignal {
    const controller = new AbortController();
    controller.abort(reason);
    return controller.signal;
  }

  static timeout(ms: number): AbortSignal {
    const signal = new AbortSignal();
    timers.setTimeout(() => signal[ABORT](named("TimeoutError", "The operation was aborted due to timeout")), ms);
    return signal;
  }

  static any(sources: Iterable<AbortSignal>): AbortSignal {
    const signal = new AbortSignal();
    for (const source of sources) {
      if (source.aborted) signal[ABORT](source.reason);
      else source.addEventListener("abort", () => signal[ABORT](source.reason));
    }
    return signal;
  }

  addEventListener(_: "abort", listener: Listener): void {
    this.#listeners.add(listener);
  }

  removeEventListener(_: "abort", listener: Listener): void {
    this.#listeners.delete(listener);
  }

  throwIfAborted(): void {
    if (this.aborted) throw this.reason;
  }

  [ABORT](reason: unknown): void {
    if (this.aborted) return;
    this.aborted = true;
    this.reason = reason;
    for (const listener of [this.onabort, ...this.#listeners]) listener?.({ type: "abort", target: this });
  }
}

export class AbortController {
  readonly signal = new AbortSignal();

  abort(reason: unknown = named("AbortError", "This operation was aborted")): void {
    this.signal[ABORT](reason);
  }
}
