/** Pauses an embed that is scrolled out of view, and soon stops its engine. It resumes at the same event. */
import { isDrawingUnseen } from "./draw-unseen.ts";
import { engine } from "./engine.ts";
import { pauseFor, play, useFrame } from "./state.ts";

/** A user who briefly scrolls away should not have to wait for the run to be replayed. */
const SLEEP_AFTER_MS = 2_000;

let isSeen = false;

export const isInView = (): boolean => isSeen;

function observeVisibility(listener: (seen: boolean) => void): IntersectionObserver {
  const observer = new IntersectionObserver((changes) => listener(changes.at(-1)?.isIntersecting ?? false));
  observer.observe(document.documentElement);
  return observer;
}

export function waitUntilVisible(): Promise<void> {
  return new Promise((resolve) => {
    const observer = observeVisibility((seen) => seen && resolve(observer.disconnect()));
  });
}

export function pauseWhenHidden(): void {
  let timer: ReturnType<typeof setInterval> | undefined;
  observeVisibility((seen) => {
    isSeen = seen;
    clearInterval(timer);
    if (seen) return void (useFrame.getState().pausedBy === "hidden" && play());
    pauseFor("hidden");
    // This repeats, because the host page may restart the engine meanwhile.
    timer = setInterval(() => {
      pauseFor("hidden");
      if (!isDrawingUnseen()) void engine.sleep();
    }, SLEEP_AFTER_MS);
  });
}
