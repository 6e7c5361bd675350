import { type PointerEvent, useCallback, useRef, useState } from "react";
import { usePlayer } from "../../playback/live/use.ts";
import type { StageLayout } from "./geometry.ts";
import type { default as StagePointer, DrawnPath } from "./stage-pointer.ts";

let fetching: Promise<{ readonly default: typeof StagePointer }> | undefined;

/** Loads the stage's pointer handling on the first event. Events queue in order meanwhile, so no gesture is lost. */
export function usePointer(layout: StageLayout | null) {
  const player = usePlayer();
  const [stroke, setStroke] = useState<DrawnPath | null>(null);
  const made = useRef<StagePointer>(null);
  const take = async ({ nativeEvent, currentTarget }: PointerEvent): Promise<void> => {
    if (layout === null) return;
    const late = made.current === null;
    if (late) {
      fetching ??= import("./stage-pointer.ts");
      const { default: Made } = await fetching;
      made.current ??= new Made(player, layout, setStroke);
    }
    made.current?.take(nativeEvent, currentTarget, layout, late);
  };
  const swallowsClick = useCallback(() => made.current?.pointer.swallowsClick() === true, []);
  return [stroke, (event: PointerEvent): void => void take(event), swallowsClick] as const;
}
