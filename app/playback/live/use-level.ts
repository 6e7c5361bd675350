import { type RefObject, useEffect, useRef } from "react";
import type { QueuePlace } from "../../../engine/index.ts";
import { leaseLevel } from "../../shared/draw/lease-level.ts";
import { onSlowFrame } from "./slow-frames.ts";
import { usePlayer } from "./use.ts";

/** Sets the CSS property `--level` to the remaining fraction of the holder's lease, outside React. */
export function useLevel<ActiveRun extends ElementCSSInlineStyle>(
  place: QueuePlace | null,
): RefObject<ActiveRun | null> {
  const player = usePlayer();
  const element = useRef<ActiveRun>(null);
  useEffect(() => {
    const style = element.current?.style;
    if (place === null) return void style?.removeProperty("--level");
    return onSlowFrame(player, (_view, now) =>
      style?.setProperty("--level", `${Math.round(100 * leaseLevel(place, now))}%`),
    );
  }, [player, place]);
  return element;
}
