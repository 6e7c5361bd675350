/** Finds the part of the stage that the current caption points at. The names are those of `highlightsOf`. */
import type { Micros } from "../../../../engine/index.ts";
import { isCaptionDue, type ShownScene } from "../../../../engine/replay.ts";

export function highlightAt(scene: ShownScene | undefined, at: Micros): string | undefined {
  return scene && isCaptionDue(scene, at) ? scene.moment?.highlight : undefined;
}

/** A part that a caption points at needs its place on the stage, even if it would otherwise be left out. */
export function isEverHighlighted(scenes: readonly ShownScene[], name: string): boolean {
  return scenes.some(({ moment }) => moment?.highlight === name);
}
