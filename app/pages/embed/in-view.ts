/** Out of view a run waits, and soon has no engine. Back in view, it goes on from the same event. */
import { engine } from "./engine.ts";
import { hold, play, useFrame } from "./state.ts";

/** Who only scrolls past and back should not wait for a replay. */
const KEPT_MS = 2_000;

function observe(listener: (seen: boolean) => void): IntersectionObserver {
  const observer = new IntersectionObserver((changes) => listener(changes.at(-1)?.isIntersecting ?? false));
  observer.observe(document.documentElement);
  return observer;
}

export function inView(): Promise<void> {
  return new Promise((resolve) => {
    const observer = observe((seen) => seen && resolve(observer.disconnect()));
  });
}

export function followView(): void {
  let timer: ReturnType<typeof setInterval> | undefined;
  observe((seen) => {
    clearInterval(timer);
    if (seen) return void (useFrame.getState().held === "hidden" && play());
    hold("hidden");
    // Again and again: a host may wake it meanwhile.
    timer = setInterval(() => {
      hold("hidden");
      void engine.sleep();
    }, KEPT_MS);
  });
}
