/** Helpers for long work that must let the thread answer other calls. */

/** The longest time for which such work keeps another call waiting. Two slices fit in a frame. */
export const SLICE_MS = 8;

/** Returns a predicate that becomes true after `budgetMs` of real time. */
export function deadlineIn(budgetMs: number): () => boolean {
  const until = performance.now() + budgetMs;
  return () => performance.now() >= until;
}

/** Lets waiting messages run. It uses no timer, because browsers delay nested timers by 4 ms, or 1 s in a hidden tab. */
export function yieldToEventLoop(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  return new Promise((resolve) => {
    port1.addEventListener("message", () => resolve(port1.close()));
    port1.start();
    port2.postMessage(null);
  });
}
