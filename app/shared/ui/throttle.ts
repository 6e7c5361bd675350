/** Faster updates of text are unreadable, and each one costs a layout. */
export const READABLE_MS = 200;

/**
 * Calls `run` at most once every `ms`. It runs inside a call where possible, so a caller driven by animation frames
 * causes no extra frames. A trailing call runs from a timer once the calls stop.
 */
export function throttle<Args extends readonly unknown[]>(
  ms: number,
  run: (...args: Args) => void,
): { readonly call: (...args: Args) => void; readonly cancel: () => void } {
  let last = Number.NEGATIVE_INFINITY;
  let waiting: Args | null = null;
  let timer: number | undefined;
  const go = (args: Args): void => {
    last = performance.now();
    waiting = null;
    run(...args);
  };
  const look = (): void => {
    timer = undefined;
    const rest = last + ms + LATE_MS - performance.now();
    if (waiting === null) return;
    if (rest > 0) timer = window.setTimeout(look, rest);
    else go(waiting);
  };
  return {
    call: (...args) => {
      if (performance.now() - last >= ms) {
        go(args);
        return;
      }
      waiting = args;
      timer ??= window.setTimeout(look, ms + LATE_MS);
    },
    cancel: () => {
      window.clearTimeout(timer);
      timer = undefined;
    },
  };
}

/** How long to wait for another call before running the trailing one. */
const LATE_MS = 120;
