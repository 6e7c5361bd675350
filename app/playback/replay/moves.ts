/** Where Back and Next lead within a story's page. */
import { chapterOf, isCaptionDue, type Localized } from "../../../engine/replay.ts";
import type { ReplayPlayback } from "./controls.ts";
import { captionTime, sceneEntry } from "./state.ts";

export type Move = { readonly run: () => void | Promise<void> } & (
  | { readonly kind: "scene" | "chapter"; readonly title: Localized }
  | { readonly kind: "start" | "skip-turn" | "rejoin" }
);

/** The scenes of the chapter that have time on screen. An aside can take the place of one that begins with it. */
const playedScenes = ({ state }: ReplayPlayback): number[] => state.timeScale.map(({ scene }) => scene);

/** Null at the story's end. */
export function nextMove(player: ReplayPlayback): Move | null {
  const { state, story } = player;
  const { chapter, scene, posterAge } = state;
  const current = chapter.scenes[scene];
  if (posterAge === null && current !== undefined && !isCaptionDue(current, captionTime(state)))
    return { kind: "start", run: () => player.scrub(sceneEntry(state, scene, false)) };
  // The poster shows a later scene, and the reader has not seen those before it.
  if (posterAge !== null) return { kind: "start", run: () => player.show(0) };
  const following = playedScenes(player).find((other) => other > scene) ?? -1;
  const title = chapter.scenes[following]?.title;
  if (title !== undefined) return { kind: "scene", title, run: () => player.show(following) };
  const [missed] = chapter.missed;
  if (missed !== undefined) return { kind: chapter.waits ? "skip-turn" : "rejoin", run: () => player.reach(missed) };
  const index = chapter.first + chapterOf(story.script, chapter.first).length;
  const label = story.script.scenes[index]?.chapter?.label;
  return label === undefined ? null : { kind: "chapter", title: label, run: () => player.open(index) };
}

/** Null at the story's start. */
export function backMove(player: ReplayPlayback): Move["run"] | null {
  const { chapter, scene, posterAge } = player.state;
  if (posterAge !== null) return null;
  const earlier = playedScenes(player).findLast((other) => other < scene);
  if (earlier !== undefined) return () => player.show(earlier);
  return chapter.first === 0 ? null : () => player.reach(chapter.first - 1);
}
