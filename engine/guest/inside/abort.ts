/** `AbortController` and `AbortSignal`, which QuickJS lacks. */
import { DOMException, Event, EventTarget } from "./node/events.ts";
import { timers } from "./timers.ts";

const named = (name: string, message: string): Error => new DOMException(message, name);
const ABORT = Symbol("abort");

/** Not frozen: `redlock` assigns `signal.error`. */
export class AbortSignal extends EventTarget {
  aborted = false;
  reason: unknown;
  onabort: ((event: Event) => void) | null = null;

  constructor() {
    super();
    this.addEventListener("abort", (event) => this.onabort?.(event));
  }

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

  throwIfAborted(): void {
    if (this.aborted) throw this.reason;
  }

  [ABORT](reason: unknown): void {
    if (this.aborted) return;
    this.aborted = true;
    this.reason = reason;
    this.dispatchEvent(new Event("abort"));
  }
}

export class AbortController {
  readonly signal = new AbortSignal();

  abort(reason: unknown = named("AbortError", "This operation was aborted")): void {
    this.signal[ABORT](reason);
  }
}
