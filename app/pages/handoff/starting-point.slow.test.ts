import { expect, it } from "vitest";
import { NARRATED_STORIES } from "../../../engine/story/catalog.ts";
import { layOut } from "../../../engine/story/chapter.ts";
import { solveChapter } from "../../../engine/story/solved.ts";
import { inPageCoordinator } from "../../../engine/worker/in-page-systems.ts";
import { openOwnStory } from "../../playback/own-story.ts";
import type { Compute } from "../../playback/playback.ts";
import { ReplayPlayer } from "../../playback/replay/replay-player.ts";
import { encodeLink } from "../../shared/link/link.ts";
import { replayOf } from "../../../scripts/test/replays.ts";
import { fromStory } from "./starting-point.ts";

const engine = inPageCoordinator();
const compute: Compute = (task) => task(engine as never);

it.each(NARRATED_STORIES.map((story, i) => [story.id, i % 2 === 0 ? "en" : "zh-CN", story] as const))(
  "%s becomes an own story with the same run and captions (%s)",
  async (_, lang, story) => {
    const player = new ReplayPlayer({ story, replay: replayOf(story) }, compute, { autoplay: false });
    const link = await encodeLink(await fromStory(player, lang));
    const own = link.ok ? await openOwnStory(link.value, compute) : link;
    if (!own.ok) throw new Error(JSON.stringify(own.problem));
    const { chapter, replay } = solveChapter(replayOf, story, 0);
    const titles = (scenes: typeof chapter.scenes) =>
      scenes.filter(({ edge }) => !edge).map(({ title }) => title[lang === "en" ? 0 : 1]);
    expect(titles(layOut(own.value.story.script, 0, own.value.replay).scenes)).toEqual(titles(chapter.scenes));
    expect(own.value.replay.account.writes).toEqual(replay.account.writes.filter(({ at }) => at <= chapter.tailTo));
    expect(own.value.story.script.staging?.lines?.length).toBe(story.script.staging?.lines?.length);
  },
);
