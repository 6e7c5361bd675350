/** Measures text in the page's font. A canvas does so without causing a layout. */
import { useSyncExternalStore } from "react";
import { Ruler } from "./text-fit.ts";

const SIZE_MEASURED = 100;

let current: Ruler | null = null;

function pageRuler(): Ruler {
  const context = new OffscreenCanvas(1, 1).getContext("2d");
  const body = getComputedStyle(document.body);
  const families = { text: body.fontFamily, mono: body.getPropertyValue("--mono") };
  // Until a web font has arrived, the canvas measures its fallback.
  document.fonts.addEventListener("loadingdone", () => (current = null), { once: true });
  return new Ruler((text, { weight = 400, isMono }) => {
    if (context === null) return text.length;
    context.font = `${weight} ${SIZE_MEASURED}px ${isMono ? families.mono : families.text}`;
    return context.measureText(text).width / SIZE_MEASURED;
  });
}

function subscribe(onChange: () => void): () => void {
  // The ruler's own listener may come after this one.
  const notify = (): void => void setTimeout(onChange);
  document.fonts.addEventListener("loadingdone", notify);
  return () => document.fonts.removeEventListener("loadingdone", notify);
}

/** The component is drawn again, with a new ruler, when a font has loaded. */
export function useRuler(): Ruler {
  return useSyncExternalStore(subscribe, () => (current ??= pageRuler()));
}
