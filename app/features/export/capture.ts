/** Pictures of what a page shows: a story, or the run of a sandbox. */
import { present } from "../../../engine/index.ts";
import type { Span } from "../../../engine/replay.ts";
import type { LivePlayback } from "../../playback/live/controls.ts";
import { originOf } from "../../playback/store/origin.ts";
import { readWorld } from "../../playback/store/worlds.ts";
import { writtenStory } from "../../playback/store/written-story.ts";
import type { ReplayPlayer } from "../../playback/replay/replay-player.ts";
import { stillOf } from "./canvas.ts";
import type { Looks } from "./draw/pen.ts";
import { runTitle } from "./run-title.ts";
import { pictureAt, plainScenery, type Scenery, sceneryOf, STILL_SECONDS } from "./scenery.ts";

export interface Wanted extends Looks {
  readonly as: "svg" | "png";
  /** Of a PNG. */
  readonly width?: number | undefined;
}

export function sceneryOfStory({ story, state }: ReplayPlayer): Scenery {
  return { ...sceneryOf(story.script, state.replay, state.chapter), timeScale: state.timeScale };
}

/** @param span by the page's clock */
export async function sceneryOfRun(
  player: LivePlayback,
  span: Span,
  { lang }: Looks,
  seconds?: number,
): Promise<Scenery> {
  const world = readWorld(player.world);
  const { spec, commands } = present(await player.recording(), "a run");
  const replay = await player.callEngine((engine) =>
    engine.replayOf({ spec, commands }, { ...span, origin: originOf(world) }),
  );
  if (replay instanceof Error) throw replay;
  const story = writtenStory(world);
  const title = story === undefined ? undefined : world.loadedStory?.title;
  return plainScenery(title ?? (await runTitle(spec, story, lang)), replay, span, seconds);
}

export async function pictureOfStory(player: ReplayPlayer, wanted: Wanted): Promise<Blob> {
  return await stillOf(pictureAt(sceneryOfStory(player), player.state.at, wanted), wanted.as, wanted.width);
}

export async function pictureOfRun(player: LivePlayback, wanted: Wanted): Promise<Blob> {
  const world = readWorld(player.world);
  const at = (world.recordEndsAt ?? world.view.at) - originOf(world);
  const scenery = await sceneryOfRun(player, { from: Math.min(0, at), to: at }, wanted, STILL_SECONDS);
  return await stillOf(pictureAt(scenery, at, wanted), wanted.as, wanted.width);
}
