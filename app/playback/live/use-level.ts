import { type RefObject, useEffect, useRef } from "react";
import type { QueuePlace } from "../../../engine/index.ts";
import { levelAt } from "../store/lock-facts.ts";
import { usePlayer } from "./use.ts";

/** Keeps `--level` on an element, outside React: how much is left of the lease of the place that holds the lock. */
export function useLevel<Shown extends ElementCSSInlineStyle>(place: QueuePlace | null): RefObject<Shown | null> {
  const player = usePlayer();
  const element = useRef<Shown>(null);
  useEffect(() => {
    const style = element.current?.style;
    if (place === null) return void style?.removeProperty("--level");
    return player.onFrame((_view, now) => style?.setProperty("--level", `${Math.round(100 * levelAt(place, now))}%`));
  }, [player, place]);
  return element;
}
