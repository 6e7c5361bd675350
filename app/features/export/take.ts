/** Pictures of what a page shows: a story, or the run of a sandbox. */
import { present } from "../../../engine/index.ts";
import type { Span } from "../../../engine/replay.ts";
import type { Player } from "../../playback/live/controls.ts";
import { originOf } from "../../playback/store/origin.ts";
import { readWorld } from "../../playback/store/worlds.ts";
import { writtenStory } from "../../playback/store/written-story.ts";
import type { Narrator } from "../../playback/replay/replay-player.ts";
import { stillOf } from "./canvas.ts";
import type { Looks } from "./draw/pen.ts";
import { runTitle } from "./run-title.ts";
import { pictureAt, plainScenery, type Scenery, sceneryOf, STILL_SECONDS } from "./scenery.ts";

export interface Wanted extends Looks {
  readonly as: "svg" | "png";
  /** Of a PNG. */
  readonly width?: number | undefined;
}

export function sceneryOfStory({ story, state }: Narrator): Scenery {
  return { ...sceneryOf(story.script, state.film, state.chapter), ruler: state.ruler };
}

/** @param span by the page's clock */
export async function sceneryOfRun(player: Player, span: Span, { lang }: Looks, seconds?: number): Promise<Scenery> {
  const world = readWorld(player.world);
  const { spec, commands } = present(await player.recording(), "a run");
  const film = await player.askStudio((studio) =>
    studio.filmOf({ spec, commands }, { ...span, origin: originOf(world) }),
  );
  if (film instanceof Error) throw film;
  const story = writtenStory(world);
  const title = story === undefined ? undefined : world.told?.title;
  return plainScenery(title ?? (await runTitle(spec, story, lang)), film, span, seconds);
}

export async function pictureOfStory(narrator: Narrator, wanted: Wanted): Promise<Blob> {
  return await stillOf(pictureAt(sceneryOfStory(narrator), narrator.state.at, wanted), wanted.as, wanted.width);
}

export async function pictureOfRun(player: Player, wanted: Wanted): Promise<Blob> {
  const world = readWorld(player.world);
  const at = (world.recordEndsAt ?? world.view.at) - originOf(world);
  const scenery = await sceneryOfRun(player, { from: Math.min(0, at), to: at }, wanted, STILL_SECONDS);
  return await stillOf(pictureAt(scenery, at, wanted), wanted.as, wanted.width);
}
