/** The ring of the lessons on Raft, also after a reader's fault. Its facts are compared with the replay's own tracks. */
import { isOnSubject } from "../../../app/pages/story/subject.ts";
import { describe, expect, it } from "vitest";
import { stillFaces } from "../../../app/features/export/draw/stack/picture.ts";
import { languageOf, loadLang } from "../../../app/i18n/language.ts";
import { marksIn } from "../../../app/views/picture/marks/face-tree.ts";
import { centreOf } from "../../../app/views/picture/marks/geometry.ts";
import { lessonScenes } from "../../../app/views/picture/layouts/ring/lesson-scene.ts";
import { serversAt } from "../../../engine/api/replay.ts";
import { NARRATED_STORIES } from "../../../engine/story/catalog.ts";
import { sampleOf } from "../../../scripts/test/sample.ts";
import { Explorer } from "../narration/explore.ts";
import { fitDefects, textOf } from "./defects.ts";
import { RULERS } from "./fonts.ts";

await loadLang("en");

const LAPTOP = { width: 1302, height: 430 };
const ROOMS = [LAPTOP, { width: 646, height: 412 }, { width: 336, height: 500 }];
const LESSONS = NARRATED_STORIES.filter(({ picture }) => picture === "register");

function pictureOf({ state, story }: Explorer["player"], room = LAPTOP) {
  const moment = { ...state, scene: state.chapter.scenes[state.scene], staging: story.script.staging };
  return lessonScenes(moment, room, languageOf("en"), RULERS.Inter);
}

const textsIn = (faces: unknown) => marksIn(faces).flatMap((mark) => (mark.is === "text" ? textOf(mark) : []));

async function sceneOf(id: string, scene: number) {
  const { player } = new Explorer(LESSONS.find((story) => story.id === id)!);
  await player.reach(scene - 1);
  return pictureOf(player).scene;
}

it("every lesson on Raft is in the picture", () => {
  const ids = NARRATED_STORIES.flatMap(({ id, spec }) => (spec.config.system === "etcd" || spec.config.lab ? [] : id));
  expect(LESSONS.map(({ id }) => id)).toEqual(ids);
});

describe.each(LESSONS)("$id", (story) => {
  it.each([0, 1])("counts votes truly and fits, after the fault of button %i", async (button) => {
    const explorer = new Explorer(story);
    const { player } = explorer;
    await player.reach(
      story.script.scenes.findIndex((_, i, all) => all[i + 1]?.chapter || all[i + 1]?.turn || !all[i + 1]),
    );
    await player.dispatch(explorer.availableCommands[button]!);
    const defects = new Set<string>();
    let tallies = 0;
    for (const [i, { starts, lasts }] of player.state.timeScale.entries()) {
      player.scrub(starts + lasts / 2);
      const { replay, at } = player.state;
      const { faces, logs } = pictureOf(player).scene;
      expect(logs.length === 0).toBe(story.script.scenes[0]!.hides?.includes("logs") === true);
      const [title = "", count] = textsIn(faces.tally);
      const [, id, term] = /^Votes for (n\d).*term (\d+)$/.exec(title) ?? [];
      const own = serversAt(replay, at).find((one) => one.id === id && one.term === Number(term));
      const isElected = textsIn(faces.tally).includes("· elected");
      if (own?.role === "candidate" && !count?.startsWith(`${own.votes} of`)) defects.add(`${count} at ${at}`);
      if (own !== undefined && isElected !== (own.role === "leader")) defects.add(`the result at ${at}`);
      tallies += Number(own !== undefined);
      for (const room of sampleOf(ROOMS, 3, i)) {
        const picture = pictureOf(player, room);
        for (const defect of fitDefects(marksIn(stillFaces(picture)), picture.scene.layout, RULERS.Inter, () => false))
          defects.add(`${defect} at ${at}, ${room.width} px`);
      }
    }
    expect([...defects]).toEqual([]);
    // Not every fault causes an election. In this lesson both do, so the counts above cannot pass unread.
    const mustHaveTally = story.id === "first-election";
    expect(mustHaveTally && tallies === 0, "no tally was drawn").toBe(false);
  });
});

it("a timer runs down from its start, and the shortest is the emptiest", async () => {
  const { faces } = await sceneOf("first-election", 2);
  const levels = faces.raft.members.map(({ disc }) => disc.marks.find((mark) => mark.is === "ring")!.level);
  expect(Math.max(...levels)).toBeLessThan(1);
  expect(levels.indexOf(Math.min(...levels))).toBe(4);
});

describe("marks stand on their entries", () => {
  /** For each row, the indexes of the cells that have such a mark. */
  const indexesOf = ({ faces, layout, first }: Awaited<ReturnType<typeof sceneOf>>, kind: string) =>
    faces.raft.logs.map(({ pointers }) =>
      pointers!.marks.flatMap((mark) => {
        const own = mark.is === "glyph" ? "next" : mark.is !== "plate" ? "" : mark.fill ? "match" : mark.edge?.paint;
        if (own !== kind || !("box" in mark)) return [];
        return first + Math.floor((centreOf(mark.box).x - layout.log.x) / layout.log.pitch);
      }),
    );

  it("matchIndex and nextIndex", async () => {
    const scene = await sceneOf("figure-7", 4);
    expect(indexesOf(scene, "match")).toEqual([[], [11], [], [11], [11], [], []]);
    expect(indexesOf(scene, "next")).toEqual([[], [12], [11], [12], [12], [11], [11]]);
    expect(indexesOf(await sceneOf("log-replication", 3), "match")).toEqual([[], [], []]);
  });

  it("compared entries", async () => {
    expect(indexesOf(await sceneOf("vote-refused", 4), "asking")).toEqual([[], [2], [1]]);
    expect(indexesOf(await sceneOf("log-repair", 4), "asking")).toEqual([[4, 2], [], [4, 2]]);
  });

  it("overwritten entries", async () => {
    expect(indexesOf(await sceneOf("figure-7", 3), "danger")).toEqual([[], [], [], [11], [11, 12], [], []]);
    expect(indexesOf(await sceneOf("figure-7", 6), "danger")).toEqual([[], [], [], [], [], [6, 7], []]);
  });
});

it("the lesson on revisions suggests no question about the leader, until a fault", async () => {
  const explorer = new Explorer(NARRATED_STORIES.find(({ id }) => id === "revisions")!);
  const { player } = explorer;
  for (const index of player.story.script.scenes.keys()) {
    await player.reach(index);
    expect([player.topic()?.kind, isOnSubject(player)]).toEqual(["leader", false]);
  }
  await player.dispatch(explorer.availableCommands[0]!);
  await player.seek(player.position().at + 1_000);
  expect([player.topic()?.kind, isOnSubject(player)]).toEqual(["no-leader", true]);
});
