/** The beat on which text changes during playback. It runs only while something plays in a visible tab. */
import { READABLE_MS } from "../../shared/ui/throttle.ts";

const listeners = new Set<() => void>();
let timer: number | undefined;
let refreshedAtMs = 0;

function schedule(delayMs: number): void {
  window.clearTimeout(timer);
  if (listeners.size > 0 && !document.hidden) timer = window.setTimeout(() => refresh(READABLE_MS), delayMs);
}

function refresh(nextInMs: number): void {
  refreshedAtMs = performance.now();
  schedule(nextInMs);
  for (const listener of listeners) listener();
}

const restart = (): void => schedule(READABLE_MS);

/** Calls the listener now and at each refresh. @returns a function that unsubscribes */
export function onRefresh(listener: () => void): () => void {
  document.addEventListener("visibilitychange", restart);
  listeners.add(listener);
  if (listeners.size === 1) restart();
  listener();
  return () => {
    listeners.delete(listener);
    if (listeners.size === 0) window.clearTimeout(timer);
  };
}

/** A refresh between two frames would make the browser draw once more, so it joins the nearest frame. */
export function refreshWithFrame(frameIntervalMs: number): void {
  const dueInMs = refreshedAtMs + READABLE_MS - performance.now();
  if (dueInMs < frameIntervalMs / 2) refresh(READABLE_MS + frameIntervalMs);
}
