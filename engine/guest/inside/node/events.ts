/** `node:events`, and the globals that `AbortSignal` builds on. */
import EventEmitter from "events";
import { attempt } from "../kernel.ts";
import { withGaps } from "./gaps.ts";

type Listener = ((event: Event) => void) | { handleEvent(event: Event): void };
interface Options {
  readonly once?: boolean;
  readonly signal?: AbortSignal;
}

const CODES: Readonly<Record<string, number>> = {
  InvalidCharacterError: 5,
  NotFoundError: 8,
  NotSupportedError: 9,
  InvalidStateError: 11,
  NetworkError: 19,
  AbortError: 20,
  TimeoutError: 23,
  DataCloneError: 25,
};

export class DOMException extends Error {
  readonly code: number;

  constructor(message = "", options: string | { name?: string; cause?: unknown } = "Error") {
    super(message, Object(options));
    this.name = typeof options === "string" ? options : (options.name ?? "Error");
    this.code = CODES[this.name] ?? 0;
  }
}

/** Node's own functions reject with this, whatever the signal's reason is. */
export const abortError = (signal?: AbortSignal): Error =>
  Object.assign(new Error("The operation was aborted", { cause: signal?.reason }), {
    name: "AbortError",
    code: "ABORT_ERR",
  });

export class Event {
  readonly type: string;
  readonly cancelable: boolean;
  defaultPrevented = false;
  target: EventTarget | null = null;
  currentTarget: EventTarget | null = null;

  constructor(type: string, { cancelable = false } = {}) {
    this.type = type;
    this.cancelable = cancelable;
  }

  preventDefault(): void {
    this.defaultPrevented = this.cancelable;
  }
}
withGaps("Event.prototype", Event.prototype);

export class EventTarget {
  readonly #listeners = new Map<string, Map<Listener, Options | undefined>>();

  addEventListener(type: string, listener: Listener, options?: Options): void {
    const listeners = this.#listeners.get(type) ?? new Map<Listener, Options | undefined>();
    if (!listener || listeners.has(listener) || options?.signal?.aborted) return;
    this.#listeners.set(type, listeners.set(listener, options));
    options?.signal?.addEventListener("abort", () => listeners.delete(listener));
  }

  removeEventListener(type: string, listener: Listener): void {
    this.#listeners.get(type)?.delete(listener);
  }

  dispatchEvent(event: Event): boolean {
    const listeners = this.#listeners.get(event.type);
    event.target = this;
    event.currentTarget = this;
    for (const [listener, options] of Array.from(listeners ?? [])) {
      if (!listeners?.has(listener)) continue;
      if (options?.once) listeners.delete(listener);
      attempt(() => (typeof listener === "function" ? listener.call(this, event) : listener.handleEvent(event)));
    }
    event.currentTarget = null;
    return !event.defaultPrevented;
  }
}

/** The package's own `once` ignores the signal. */
function once(source: EventEmitter | EventTarget, name: string, { signal }: Options = {}): Promise<unknown[]> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted) throw abortError(signal);
    const stop = (): void => {
      signal?.removeEventListener("abort", onAbort);
      if (source instanceof EventTarget) source.removeEventListener(name, onEvent);
      else source.off(name, onEvent).off("error", onError);
    };
    const onEvent = (...args: unknown[]): void => {
      stop();
      resolve(args);
    };
    const onError = (error: unknown): void => {
      stop();
      reject(error);
    };
    const onAbort = (): void => onError(abortError(signal));
    signal?.addEventListener("abort", onAbort);
    if (source instanceof EventTarget) source.addEventListener(name, onEvent);
    else source.on(name, onEvent).on("error", onError);
  });
}

export const events = Object.assign(EventEmitter, { once, captureRejections: false, usingDomains: false });
