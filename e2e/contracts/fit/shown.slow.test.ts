/** What the picture must not lose when room is short. */
import { expect, it } from "vitest";
import { languageOf, loadLang } from "../../../app/i18n/language.ts";
import { placeIn } from "../../../app/pages/home/still/room.ts";
import { marksIn } from "../../../app/views/picture/marks/face-tree.ts";
import type { Room } from "../../../app/views/picture/scene/layout.ts";
import { ScriptedRun } from "../../../app/views/picture/testing.ts";
import { FIGURE_7, STATES } from "../../fixtures/states.ts";
import { textOf } from "./defects.ts";
import { RULERS } from "./fonts.ts";
import { type Picture, pictureOf, type Setting } from "./pictures.ts";

await loadLang("en");

const LAPTOP: Room = { width: 1_366, height: 768 };
const SMALL: Room = { width: 1_024, height: 700 };
const PHONE: Room = { width: 360, height: 720 };
/** A slide of 1920 by 1080, in the page's own pixels. */
const PROJECTOR: Room = { width: 1_038, height: 584 };
const WINDOWS: readonly Room[] = [LAPTOP, SMALL, PROJECTOR, { width: 720, height: 400 }, PHONE];

async function sceneAfter(script: string, window: Room, more: Partial<Setting> = {}): Promise<Picture["scene"]> {
  const { view } = await ScriptedRun.of(script);
  const setting = { room: placeIn(window).room, language: languageOf("en"), ruler: RULERS["DejaVu Sans"] };
  return pictureOf(view, { ...setting, hasControls: true, ...more }).scene;
}

const textsIn = (faces: unknown): string[] =>
  marksIn(faces).flatMap((mark) => (mark.is === "text" ? textOf(mark) : []));

it("a small cell of a typed log has only its term's number", async () => {
  const { faces } = await sceneAfter(FIGURE_7.script, SMALL, { labels: FIGURE_7.labels });
  expect(textsIn(faces.raft.logs[2]?.cells)).toEqual(["1", "1", "1", "4"]);
});

it.each([LAPTOP, SMALL, PHONE])("a voter keeps its label at $width px, unless that is its name", async (window) => {
  const { faces } = await sceneAfter(FIGURE_7.election, window, { labels: FIGURE_7.labels });
  const notes = faces.raft.members.map(({ note }) => textsIn(note).join());
  expect(notes.slice(2).map((note) => note.split(" ")[0])).toEqual(FIGURE_7.labels.slice(2));
  expect(notes[2]).toMatch(window === LAPTOP ? "(b) voted n2" : "(b)");
  expect(textsIn([faces.raft.members[0], faces.raft.logs[0]]).filter((text) => text === "n1")).toHaveLength(
    window === PHONE ? 1 : 2,
  );
});

it.each(WINDOWS)("a cross stays inside its cell at $width px", async (window) => {
  const scenes = await Promise.all([STATES["zookeeper-nine"], STATES.txn].map((script) => sceneAfter(script, window)));
  const crossed = scenes
    .flatMap(({ faces }) => faces.raft.logs.flatMap(({ cells }) => cells))
    .filter(({ outcome }) => outcome === "cross");
  expect(crossed).not.toEqual([]);
  for (const { box, marks } of crossed) {
    const [coin] = marks.flatMap((mark) => (mark.is === "plate" && mark.fill === "danger" ? mark.box : []));
    const { x, y, width, height } = coin!;
    const margins = [x - box.x, y - box.y, box.x + box.width - x - width, box.y + box.height - y - height];
    expect(Math.min(...margins)).toBeGreaterThanOrEqual(0);
  }
});

it.each(WINDOWS)("the sentinel of five servers is labelled at $width px", async (window) => {
  const { members, logs } = (await sceneAfter(STATES["redis-five"], window)).faces.raft;
  expect(textsIn([members.at(-1), logs.at(-1)]).join()).toMatch(/sentinel/i);
});

it("each of five Redis servers has its role where there is room", async () => {
  const { members } = (await sceneAfter(STATES["redis-five"], LAPTOP)).faces.raft;
  expect(textsIn(members.map(({ note }) => note)).join()).toBe("crashed,primary,replica,replica,replica,sentinel");
});

it("a Redis server that is ahead of the primary shows its own last write", async () => {
  const script = "run program=redis-token-published; at 2; cut n1 n2; at 40; crash n1; at 43";
  const { view, faces, layout, model } = await sceneAfter(script, LAPTOP);
  const last = [...view.redis!.histories.values()][0]!.writes.at(-1)!;
  expect(last.index).toBeGreaterThan(Math.max(model.lanes.last, layout.log.columns));
  expect(faces.raft.logs[0]?.cells.at(-1)).toMatchObject({ id: last.id, box: layout.lanes[0]!.cells.at(-1)! });
});

it.each([
  "run; at 30",
  "run program=zookeeper-mended; at 30",
  "run program=redis-token-published; at 30",
  "run raft; at 1; write a; write b; write c; write d; write e; write f; at 2",
])("logs that are scrolled back count their later entries: %s", async (script) => {
  const { faces, layout, model } = await sceneAfter(script, PHONE, { first: 1 });
  expect(textsIn(faces.raft.foot)).toContain(`${model.lanes.last - layout.log.columns} later →`);
});

it("a projector has three entries of each log beside the place of the first command", async () => {
  expect((await sceneAfter("run etcd; at 8", PROJECTOR)).layout.log.columns).toBeGreaterThanOrEqual(4);
});
