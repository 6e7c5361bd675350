/** Finds the part of the stage that the current caption points at. The names are those of `highlightsOf`. */
import type { ShownScene } from "../../../../engine/api/replay.ts";

export const highlightOf = (scene: ShownScene | undefined): string | undefined => scene?.moment?.highlight;

/** A part that a caption points at needs its place on the stage, even if it would otherwise be left out. */
export function isEverHighlighted(scenes: readonly ShownScene[], name: string): boolean {
  return scenes.some(({ moment }) => moment?.highlight === name);
}
