/** The sliders that have the picture, and users' stories of the servers. */
import { describe, expect, it } from "vitest";
import { stillFaces } from "../../../app/features/export/draw/stack/picture.ts";
import { languageOf, loadLang } from "../../../app/i18n/language.ts";
import { bundleOfRun } from "../../../app/playback/own-story.ts";
import { ReplayPlayer } from "../../../app/playback/replay/replay-player.ts";
import { computeInPage } from "../../../app/playback/testing.ts";
import { marksIn } from "../../../app/views/picture/marks/face-tree.ts";
import { highlightBox } from "../../../app/views/picture/replayed-scene.ts";
import { replayedScene } from "../../../app/views/picture/by-system.ts";
import { highlightsOf } from "../../../engine/api/annotate.ts";
import { SLIDERS } from "../../../engine/story/sliders/index.ts";
import { storyOfSlider } from "../../../engine/story/sliders/stories.ts";
import { NARRATED_STORIES } from "../../../engine/story/catalog.ts";
import { recordingAt } from "../../../engine/story/record-replay.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { replayOf } from "../../../scripts/test/replays.ts";
import { Explorer } from "../narration/explore.ts";
import { fitDefects } from "./defects.ts";
import { RULERS } from "./fonts.ts";

await Promise.all([loadLang("en"), loadLang("zh-CN")]);

const BOARD = { width: 870, height: 420 };
const ROOMS = [BOARD, { width: 646, height: 380 }, { width: 336, height: 560 }];

function pictureOf({ state, story }: ReplayPlayer, room = BOARD, lang: "en" | "zh-CN" = "en") {
  const moment = { ...state, scene: state.chapter.scenes[state.scene], staging: story.script.staging };
  return replayedScene(moment, room, languageOf(lang), RULERS.Inter);
}

const defectsOf = (player: ReplayPlayer) =>
  ROOMS.flatMap((room) =>
    (["en", "zh-CN"] as const).flatMap((lang) => {
      const picture = pictureOf(player, room, lang);
      const marks = marksIn(stillFaces(picture));
      const found = fitDefects(marks, picture.scene.layout, RULERS.Inter, ({ type }) => type.isMono === true);
      return found.map((defect) => `${defect} at ${room.width} px`);
    }),
  );

it.each(SLIDERS.filter(({ show }) => show === "stack"))("the slider $name fits at every value", async (slider) => {
  const { player } = new Explorer(storyOfSlider(slider, replayOf));
  for (const [index, value] of slider.values.entries()) {
    await player.reach(index);
    expect.soft(defectsOf(player), `at ${value}`).toEqual([]);
  }
});

describe('a stored story with show: "servers"', () => {
  it.each(["minority", "revisions", "lease"])(
    "of a run like %s points at every part, also in a low frame",
    async (id) => {
      const lesson = NARRATED_STORIES.find((story) => story.id === id)!;
      const run = recordingAt(ALL_SYSTEMS, lesson, [], 1_000_000);
      const names = highlightsOf(replayOf(lesson), "servers");
      const captions = names.map((highlight, i) => ({ at: 0.8 + i / 100, heading: highlight, highlight }));
      const story = { show: "servers", origin: lesson.startsAt / 1_000_000, captions } as const;
      const bundle = await bundleOfRun({ ...run, story }, computeInPage);
      if (!bundle.ok) throw new Error(JSON.stringify(bundle));
      const player = new ReplayPlayer(bundle.value, computeInPage, { autoplay: false });
      for (const [index, name] of names.entries()) {
        await player.reach(index);
        for (const room of [BOARD, { width: 340, height: 300 }])
          expect
            .soft(highlightBox(pictureOf(player, room).scene, name)?.width, `${name} at ${room.width}`)
            .toBeGreaterThan(0);
      }
    },
  );
});
