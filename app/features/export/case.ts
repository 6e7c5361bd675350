/** Draws a case's whole run as lanes, from its precomputed outcome. */
import type { CaseOutcome } from "../../../engine/api/catalogue.ts";
import { linearAxis } from "../../shared/draw/lanes.ts";
import type { Rect, Shapes } from "../../shared/draw/svg.ts";
import { lanesOf } from "../../views/stage/timeline/lanes.ts";
import { drawFrame, type FrameText, WIDE } from "../../views/image/frame.ts";
import { drawLanes, drawTicks } from "../../views/image/lanes.ts";
import { type Appearance, type DrawStyle, drawStyleOf, svgDocument } from "../../views/image/style.ts";

type Run = Pick<CaseOutcome, "account" | "endsAt">;

export function caseImage(
  { account, endsAt }: Run,
  frameText: FrameText,
  appearance: Appearance,
  frame = WIDE,
): string {
  const style = drawStyleOf(appearance);
  return drawFrame(style, frame, frameText, drawRun(style, { account, endsAt }, frame.inside));
}

/** Leaves out the title and caption, for an embed that shows them as text. */
export function lanesOfCase(
  run: Run,
  appearance: Appearance,
  { width, height }: Pick<Rect, "width" | "height">,
): string {
  const style = drawStyleOf(appearance);
  return svgDocument(style, width, height, "", drawRun(style, run, { x: 0, y: 0, width: width - 12, height }));
}

function drawRun(style: DrawStyle, { account, endsAt }: Run, inside: Rect): Shapes {
  const box = { ...inside, height: inside.height - 26 };
  const lanes = lanesOf(account, endsAt, style.lang).filter(({ main }) => main);
  const axis = linearAxis({ from: 0, to: endsAt }, box.x + 32, box.width - 32);
  return [drawLanes(style, lanes, box, axis), drawTicks(style, axis, box.y + box.height + 4)];
}
