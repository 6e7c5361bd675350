/** Outlines the part of the stage that a caption points at. */
import type { PartLabels, RecordField } from "../../../../engine/api/replay.ts";
import { type Rect, rect, type Shapes, stroke } from "../../../shared/draw/svg.ts";
import type { ReplayFrame } from "../../../views/story/stage/server-state.ts";
import type { DrawStyle } from "../../../views/image/style.ts";

export interface StageFrame extends ReplayFrame {
  /** One of `highlightsOf(replay)`. */
  readonly highlight: string | undefined;
  /** The part of the lock's record that the scene is about. */
  readonly field?: RecordField | undefined;
  readonly labels?: PartLabels | undefined;
}

/** Draws nothing unless `name` is the frame's highlight. */
export function drawHighlight(
  style: DrawStyle,
  { highlight }: StageFrame,
  name: string,
  { x, y, width, height }: Rect,
  round: number,
  gap = 4,
): Shapes {
  const box = { x: x - gap, y: y - gap, width: width + 2 * gap, height: height + 2 * gap };
  return (
    name === highlight && rect(box, round + gap, "none", { ...stroke(style.accent, 2.5), "data-highlighted": name })
  );
}
