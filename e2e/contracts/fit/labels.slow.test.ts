/** An author's labels, in every picture that an own story can have. */
import { describe, expect, it } from "vitest";
import { stillFaces } from "../../../app/features/export/draw/stack/picture.ts";
import { languageOf, loadLang } from "../../../app/i18n/language.ts";
import { bundleOfRun } from "../../../app/playback/own-story.ts";
import { ReplayPlayer } from "../../../app/playback/replay/replay-player.ts";
import { computeInPage } from "../../../app/playback/testing.ts";
import { marksIn } from "../../../app/views/picture/marks/face-tree.ts";
import { centreOf } from "../../../app/views/picture/marks/geometry.ts";
import { obstacleAt } from "../../../app/views/picture/scene/clearing.ts";
import type { TextMark } from "../../../app/views/picture/marks/marks.ts";
import { replayedScene } from "../../../app/views/picture/by-system.ts";
import { highlightBox } from "../../../app/views/picture/replayed-scene.ts";
import { labelledParts } from "../../../engine/api/annotate.ts";
import { SECOND } from "../../../engine/index.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { NARRATED_STORIES } from "../../../engine/story/catalog.ts";
import { recordingAt } from "../../../engine/story/record-replay.ts";
import { replayOf } from "../../../scripts/test/replays.ts";
import { fitDefects, textOf } from "./defects.ts";
import { RULERS } from "./fonts.ts";

await Promise.all([loadLang("en"), loadLang("zh-CN")]);

/** A phone, an embed of 688 px, an image, and a slide at 1080p. */
const ROOMS = [
  { width: 336, height: 560 },
  { width: 646, height: 380 },
  { width: 1_040, height: 546 },
  { width: 1_400, height: 620 },
];
const MOMENTS = 6;
/** Each label ends in a sign of its own, which stays when the label is cut short. */
const ENDS = "αβγδεζηθικλμ";
const STEMS = [
  { stem: "etcd-", lang: "en" },
  { stem: "WWWWWWWWWWW", lang: "en" },
  { stem: "上海机房的第一台服务器", lang: "zh-CN" },
] as const;

describe.each([
  ["fair-lock", "stack"],
  ["fair-lock", "clients"],
  ["fencing-token", "stack"],
  ["fencing-token", "clients"],
  ["setnx-lock", "stack"],
  ["redis-lock", "clients"],
  ["redis-lock", "stack"],
  ["zookeeper-lock", "stack"],
  ["lease-and-leader", "stack"],
  ["minority", "stack"],
  ["log-replication", "stack"],
] as const)("a story of a run like %s, shown as %s", (id, show) => {
  it.each(STEMS)("has labels such as $stem beside every part, and they hide nothing", async ({ stem, lang }) => {
    const lesson = NARRATED_STORIES.find((story) => story.id === id)!;
    const replay = replayOf(lesson);
    const run = recordingAt(ALL_SYSTEMS, lesson, [], replay.endsAt);
    const labels = Object.fromEntries(labelledParts(replay).map((part, i) => [part, stem + ENDS[i]]));
    const captions = Array.from({ length: MOMENTS }, (_, i) => ({
      at: ((i + 0.5) / MOMENTS) * (replay.endsAt / SECOND),
      heading: "",
    }));
    const story = { show, origin: lesson.startsAt / SECOND, captions, labels };
    const bundle = await bundleOfRun({ ...run, story }, computeInPage);
    if (!bundle.ok) throw new Error(JSON.stringify(bundle));
    const player = new ReplayPlayer(bundle.value, computeInPage, { autoplay: false });
    const found = new Set<string>();
    for (const index of captions.keys()) {
      await player.reach(index);
      const { state } = player;
      for (const room of ROOMS) {
        const moment = { ...state, scene: state.chapter.scenes[state.scene], staging: player.story.script.staging };
        const picture = replayedScene(moment, room, languageOf(lang), RULERS.Inter);
        const marks = marksIn(stillFaces(picture));
        const mayBeCut = ({ type, whole = "" }: TextMark): boolean => type.isMono === true || whole.includes(stem);
        for (const defect of fitDefects(marks, picture.scene.layout, RULERS.Inter, mayBeCut))
          found.add(`${defect} at ${room.width} px`);
        const texts = marks.flatMap((mark) => (mark.is === "text" ? (mark.whole ?? textOf(mark)) : [])).join();
        const { raft, clients } = picture.scene.faces;
        const pill = highlightBox(picture.scene, "file");
        for (const { client, stamp } of clients?.cards ?? [])
          if (
            pill &&
            stamp.marks.some((mark) => mark.is === "plate" && obstacleAt(centreOf(mark.box), mark.box, [pill]))
          )
            found.add(`${client.name}'s tag overlaps the resource's pill at ${room.width} px`);
        const drawn = [
          ...raft.members.map((member) => member.id),
          ...(clients?.cards ?? []).map(({ client }) => client.name),
        ];
        for (const part of drawn)
          if (!texts.includes(labels[part]?.at(-1) ?? "no label"))
            found.add(`${part} has no label at ${room.width} px`);
      }
    }
    expect([...found]).toEqual([]);
  });
});
