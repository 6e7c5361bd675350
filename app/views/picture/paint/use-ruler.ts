/** Measures text in the page's font. A canvas does so without causing a layout. */
import { useSyncExternalStore } from "react";
import { Ruler } from "../marks/text-fit.ts";

const SIZE_MEASURED = 100;

let current: Ruler | null = null;
const listeners = new Set<() => void>();

/** Until a web font has arrived, the canvas measures its fallback. */
function forgetWidths(): void {
  current = null;
  for (const listener of listeners) listener();
}

function pageRuler(): Ruler {
  const context = new OffscreenCanvas(1, 1).getContext("2d");
  const body = getComputedStyle(document.body);
  const families = { text: body.fontFamily, mono: body.getPropertyValue("--mono") };
  // The page's head has added its font by now. Safari before 26.2 fires no event when that has loaded.
  for (const face of document.fonts) if (face.status !== "loaded") face.load().then(forgetWidths, () => null);
  return new Ruler((text, { weight = 400, isMono }) => {
    if (context === null) return text.length;
    context.font = `${weight} ${SIZE_MEASURED}px ${isMono ? families.mono : families.text}`;
    return context.measureText(text).width / SIZE_MEASURED;
  });
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** The component is drawn again, with a new ruler, when a font has loaded. */
export function useRuler(): Ruler {
  return useSyncExternalStore(subscribe, () => (current ??= pageRuler()));
}
