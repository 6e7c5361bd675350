/** The steps that stand above a story's picture or an exported image, as the legend of the trail's numbers. */
import type { Room } from "../scene/layout.ts";
import type { Scene } from "../scene.ts";
import { type Step, type StepsFace, stepsFace, type StepsLook, wordedSteps } from "./steps.ts";

export type LegendRows = 0 | 1 | 2;

/** The room that a legend takes, by its rows. */
export const LEGEND_HEIGHTS = [0, 24, 44] as const;
const SIZE = 14;
/** From this width, the five steps of a write usually fit in one row. */
const ONE_ROW_FROM = 860;
/** A lower picture would have to be scaled down, or leave out a layer. */
const PICTURE_HEIGHT_MIN = 300;

/** The rows that a moving picture keeps for its legend. They depend only on the room, so that the picture stands still. */
export function legendRowsIn({ width, height }: Room): LegendRows {
  const rows = width >= ONE_ROW_FROM ? 1 : 2;
  return height - LEGEND_HEIGHTS[rows] >= PICTURE_HEIGHT_MIN ? rows : 0;
}

/** Where the words do not all fit, the steps to come are left out first, and then the words of the past ones. */
export function legendOf({ chain, layout, ruler }: Scene, steps: readonly Step[], rows: LegendRows): StepsFace | null {
  if (rows === 0 || steps.length === 0) return null;
  const look: StepsLook = { kind: chain?.kind ?? "write", size: SIZE, words: "current", room: layout.width };
  const begun = steps.slice(0, steps.findLastIndex(({ state }) => state !== "to-come") + 1 || 1);
  for (const shown of [steps, begun]) {
    const worded = wordedSteps(ruler, shown, look, rows);
    if (worded !== null) return stepsFace(ruler, shown, { ...look, ...worded });
  }
  return stepsFace(ruler, steps, look);
}

/** Leaves out each number of the trail whose words the legend lacks. */
export function withExplainedNumbers<Drawn extends Scene>(
  scene: Drawn,
  steps: readonly Step[],
  legend: StepsFace | null,
): Drawn {
  const worded = new Set(legend?.steps.flatMap(({ text, words }) => (words ? text : [])));
  const numbers = scene.faces.numbers.filter(({ n }) => worded.has(steps[n - 1]?.text ?? ""));
  return { ...scene, faces: { ...scene.faces, numbers } };
}
