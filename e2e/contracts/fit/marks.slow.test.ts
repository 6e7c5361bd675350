/** In every lesson, and at every moment of it, a step or an arrow agrees with the part of the picture that it is about. */
import { describe, expect, it } from "vitest";
import { languageOf, loadLang } from "../../../app/i18n/language.ts";
import type { ReplayPlayer } from "../../../app/playback/replay/replay-player.ts";
import { viewAt } from "../../../app/shared/view/replayed.ts";
import { replayedScene } from "../../../app/views/picture/by-system.ts";
import { marksIn } from "../../../app/views/picture/marks/face-tree.ts";
import { centreOf } from "../../../app/views/picture/marks/geometry.ts";
import type { TextMark } from "../../../app/views/picture/marks/marks.ts";
import type { Room } from "../../../app/views/picture/scene/layout.ts";
import { tokenContents } from "../../../app/views/picture/scene/token-content.ts";
import { trailOf } from "../../../app/views/picture/scene/trail-model.ts";
import type { ProcessId } from "../../../engine/index.ts";
import type { Replay } from "../../../engine/api/replay.ts";
import { NARRATED_STORIES } from "../../../engine/story/catalog.ts";
import { Explorer } from "../narration/explore.ts";
import { textOf } from "./defects.ts";
import { RULERS } from "./fonts.ts";

await loadLang("en");

const LAPTOP = { width: 1302, height: 405 };
const PHONE = { width: 366, height: 620 };

function sceneOf({ state, story }: ReplayPlayer, room: Room) {
  const moment = { ...state, scene: state.chapter.scenes[state.scene], staging: story.script.staging };
  return replayedScene(moment, room, languageOf("en"), RULERS.Inter).scene;
}

type Scene = ReturnType<typeof sceneOf>;

/** Only the way to a table differs on a phone, where the store is under the logs. */
function scenesOf(player: ReplayPlayer): Scene[] {
  const wide = sceneOf(player, LAPTOP);
  return "table" in wide ? [wide, sceneOf(player, PHONE)] : [wide];
}

/** Visits a scene's still, and the middle of each segment of its playback. */
function* momentsOf(player: ReplayPlayer) {
  const { timeScale, scene } = player.state;
  yield;
  for (const { starts, lasts } of timeScale) {
    player.scrub(starts + lasts / 2);
    if (player.state.scene === scene) yield;
  }
}

function prematureSteps({ chain, model }: Scene): string[] {
  const current = chain === null ? [] : model.steps.filter(({ state }) => state === "now");
  return current.flatMap(({ text }) => (text.startsWith("a majority") ? `“${text}” before there is one` : []));
}

/**
 * The headings of the columns at which the arrows into a table end.
 * @param heading one of the texts in the table's first row
 */
function arrowEnds(scene: Scene, heading: string): string[] {
  const applied = scene.chain?.legs.filter(({ kind }) => kind === "apply").map(({ id }) => id);
  const lines = trailOf(scene)?.lines.filter(({ id }) => applied?.includes(id)) ?? [];
  if (!("table" in scene) || lines.length === 0) return [];
  const texts = marksIn(scene.table).filter((mark) => mark.is === "text");
  const { y } = centreOf(texts.find((mark) => textOf(mark) === heading)!.box);
  const heads = texts.filter(({ box }) => Math.abs(centreOf(box).y - y) < 2);
  return lines.map(({ path }) => {
    const away = ({ box }: TextMark): number => Math.abs(centreOf(box).x - path.at(-1)!.x);
    return textOf(heads.toSorted((a, b) => away(a) - away(b))[0]!);
  });
}

/** An arrow ends at the revision that its entry makes, or at the rows' names if it makes none. */
function strayArrows(scene: Scene, replay: Replay): string[] {
  return arrowEnds(scene, "revision").flatMap((end) => {
    const entry = viewAt(replay, replay.endsAt).etcd?.entries.get(scene.chain?.entry?.id ?? "");
    const expected = String(entry?.revision ?? "revision");
    return end === expected ? [] : `an arrow ends at “${end}”, and not at “${expected}”`;
  });
}

/** The folded picture has one entry, and the numbers of the copy and the commit stand on it. */
function wrongEntries({ layout, chain, logs }: Scene): string[] {
  const index = chain?.kind === "write" || chain?.kind === "expiry" ? chain.entry?.index : undefined;
  const shown = "tray" in layout && index !== undefined ? logs.flatMap(({ cells }) => cells) : [];
  return shown.flatMap((cell) => (cell.index === index ? [] : `the steps of entry ${index} stand on ${cell.index}`));
}

/** A reply is read without its question, which has gone by then. */
function halfSentences(scene: Scene): string[] {
  return tokenContents(scene).flatMap(({ text }) => (/ (?:is|are|would)$|^This far/.test(text) ? `“${text}”` : []));
}

const PICTURED = NARRATED_STORIES.filter(({ script }) => script.scenes.some(({ show }) => show === "stack"));

describe.each(PICTURED)("$id", (story) => {
  it("has no step, arrow or message that disagrees with its picture", async () => {
    const { player } = new Explorer(story);
    const found = new Set<string>();
    for (const [index, { show }] of story.script.scenes.entries()) {
      if (show !== "stack") continue;
      await player.reach(index);
      for (const _ of momentsOf(player))
        for (const scene of scenesOf(player))
          for (const check of [prematureSteps, strayArrows, wrongEntries, halfSentences])
            for (const problem of check(scene, player.state.replay)) found.add(`scene ${index + 1}: ${problem}`);
    }
    expect([...found]).toEqual([]);
  });
});

it("the waiter that follows a paused holder is told that it is first", async () => {
  const { player } = new Explorer(NARRATED_STORIES.find(({ id }) => id === "fair-lock")!);
  await player.reach(3);
  await player.dispatch({ type: "pause", process: "c1" as ProcessId });
  const said = new Set<string>();
  for (const { starts, lasts } of player.state.timeScale) {
    player.scrub(starts + lasts / 2);
    for (const { text } of tokenContents(sceneOf(player, LAPTOP))) said.add(text);
  }
  expect([...said].filter((text) => text.startsWith("You are"))).toEqual(["You are first"]);
});

it("in a challenge’s table of members, the arrow ends at the member that has applied the entry", async () => {
  const story = NARRATED_STORIES.find(({ id }) => id === "watch")!;
  const { player } = new Explorer({ ...story, script: { ...story.script, staging: { isChallenge: true } } });
  await player.reach(1);
  expect(arrowEnds(sceneOf(player, LAPTOP), "n2")).toEqual(["n1"]);
});
