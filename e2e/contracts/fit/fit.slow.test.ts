/** Every text of the whole stack's picture and headline fits: in each hard state, window, language and font. */
import { describe, expect, it, vi } from "vitest";
import { stillFaces } from "../../../app/features/export/draw/stack/picture.ts";
import { IMAGE_RULER } from "../../../app/views/image/text.ts";
import { languageOf, loadLang } from "../../../app/i18n/language.ts";
import { placeIn } from "../../../app/pages/home/still/room.ts";
import type { Mirror } from "../../../app/shared/view/mirror.ts";
import { headlineFace } from "../../../app/views/live/stack/frame/headline-face.ts";
import { isAtLastStage } from "../../../app/views/picture/model/chain.ts";
import { marksIn } from "../../../app/views/picture/marks/face-tree.ts";
import { incidentFace } from "../../../app/views/picture/faces/incident.ts";
import { tokenFaces } from "../../../app/views/picture/faces/token.ts";
import { glyphAt, type Mark, plate, type TextMark } from "../../../app/views/picture/marks/marks.ts";
import { PICTURE_MESSAGES } from "../../../app/views/picture/scene/messages.ts";
import { place, words } from "../../../app/views/picture/marks/pieces.ts";
import { ScriptedRun } from "../../../app/views/picture/testing.ts";
import { MS } from "../../../engine/index.ts";
import { sampleOf } from "../../../scripts/test/sample.ts";
import { FIGURE_7, type StateName, STATES } from "../../fixtures/states.ts";
import { fitDefects } from "./defects.ts";
import { RULERS } from "./fonts.ts";
import { type Picture, pictureOf, type Setting } from "./pictures.ts";

await Promise.all([loadLang("en"), loadLang("zh-CN")]);

/** Laptops, tablets, embeds and phones. A 1080p slide has a larger root font, and is laid out like the last one. */
const WINDOWS =
  "1920x1080 1440x800 1366x650 1280x720 1024x768 1024x650 820x1180 768x1024 844x390 720x400 683x512 760x640 688x640 640x640 400x800 360x720 980x590"
    .split(" ")
    .map((name) => {
      const [width, height] = name.split("x").map(Number);
      return { name, ...placeIn({ width: width!, height: height! }) };
    });
const IMAGE = { width: 978, height: 376 };
/** With more members, a narrow picture may scroll. */
const MANY = new Set<StateName>([
  "five",
  "five-partition",
  "five-slow",
  "behind",
  "replacing",
  "learning",
  "nine",
  "stuck",
  "redis-split",
  "redis-five",
  "zookeeper-nine",
  "sites",
  "site-lost",
  "typed-sites",
  "long-names",
]);

/** Keys, values and commands are set in a monospace font, except for a key's name on its card or in a cell. */
const isWritten = ({ scene: { view } }: Picture) => {
  const keys = [...(view.etcd?.keys.keys() ?? [])];
  return ({ type, whole }: TextMark) =>
    type.isMono === true || keys.some((key) => key.endsWith(whole!) || whole!.includes(key));
};

function pictureDefects(view: Mirror, setting: Setting, ruler = setting.ruler): string[] {
  const picture = pictureOf(view, setting);
  const { scene, incident } = picture;
  // On a live page, the counter's card also has a button.
  const faces = incident ? [scene.faces, incidentFace(scene, incident, setting.hasControls)] : stillFaces(picture);
  return fitDefects(marksIn(faces), picture.scene.layout, ruler, isWritten(picture));
}

function headlineDefects(view: Mirror, setting: Setting, { measures }: (typeof WINDOWS)[number]): string[] {
  const { ruler, room } = setting;
  const { head } = pictureOf(view, setting);
  const face = headlineFace(ruler, head, {
    measures,
    width: room.width,
    actions:
      measures.stepRows > 1 ||
      (head.entry !== undefined && !isAtLastStage(head.entry)) ||
      (head.stages !== undefined && !head.isReason)
        ? ["Why?", "Next stage"]
        : ["Why?"],
    suggestion: "",
    asideWidth: null,
  });
  const { title, detail, steps } = face;
  const hasDetail = steps === null || head.isReason === true;
  const detailLines = hasDetail ? ruler.wrap(head.detail, detail.type, detail.room).length : 0;
  const titleHeight = title.lines > 1 ? 2.3 * title.type.size : 1.25 * measures.title;
  const height = titleHeight + Math.max(detailLines * 1.12 * detail.type.size, steps?.height ?? 0);
  const isBare = measures.stepRows > 1 && !head.isReason && steps?.steps.some((step) => step.words === null);
  return [
    ...(isBare ? ["a step has no words"] : []),
    ...(ruler.wrap(head.title, title.type, title.room).length > title.lines ? [`“${head.title}” is cut short`] : []),
    ...(height > measures.head + 2 ? [`“${head.detail}” reaches into the picture`] : []),
    ...(steps ? fitDefects(marksIn(steps), { ...room, height: steps.height }, ruler, () => false) : []),
  ];
}

const TWELVE_WRITES = Array.from({ length: 12 }, (_, i) => `write x=${i + 1}`).join("; ");
const RAFT_STATES = {
  "raft-one": "run raft members=1; at 1; write x=1; at 1.1",
  "raft-election": "run raft members=4 preVote=true; at 1; crash n1; time-out n3; at 1.01",
  "raft-full": `run raft clients=3; at 1; crash n2; ${TWELVE_WRITES}; at 1.2`,
  "raft-read": "run raft members=3; at 1; write x=1; at 1.2; read linearizable n1; until confirms",
  "raft-lost": "run raft; at 1; split n5 n1; write x=1; at 3",
  "raft-slow": "run raft; at 1; slow n1 n3 100; slow n5 n4 40; slow-disk n2; write order-17; at 1.2",
  "raft-disk": "run raft; at 1; cut-one-way n1 n3; slow-disk n5; write x=1; at 1.1",
  "raft-figure-7": FIGURE_7.script,
  "raft-figure-7-votes": FIGURE_7.election,
  "raft-nine": "run raft members=9; at 1; split n5 n6 n2; pause n9; write x=1; at 1.06",
};

const SCRIPTS = Object.entries({ ...STATES, ...RAFT_STATES, "typed-nothing": "run etcd; at 8" });

it.each(SCRIPTS.map(([name, script], i) => [name, script, i] as const))("%s", async (name, script, i) => {
  const { view } = await ScriptedRun.of(script);
  const labels = name.startsWith("raft-figure-7") ? FIGURE_7.labels : undefined;
  const found = new Map<string, string[]>();
  const note = (where: string, defects: string[]) => {
    for (const defect of defects) found.getOrInsert(defect, []).push(where);
  };
  for (const language of [languageOf("en"), languageOf("zh-CN")])
    for (const [font, ruler] of Object.entries(RULERS)) {
      // An image is laid out with estimated widths, and then seen in either font.
      note(
        `an image in ${font}`,
        pictureDefects(view, { room: IMAGE, language, ruler: IMAGE_RULER, hasControls: false, labels }, ruler),
      );
      for (const window of sampleOf(WINDOWS, 5, i)) {
        const { room } = window;
        const setting = { room, language, ruler, hasControls: true, labels };
        const where = `${window.name} in ${font}`;
        note(where, [...pictureDefects(view, setting), ...headlineDefects(view, setting, window)]);
        note(`a story at ${where}`, pictureDefects(view, { ...setting, hasControls: false }));
        // The tally takes room too, and nine rows need 460 px.
        const mayScroll = view.register
          ? room.width < 520 || room.height < (view.memberIds.length > 5 ? 490 : 350)
          : room.width < 900 && MANY.has(name as StateName);
        if (!mayScroll && pictureOf(view, setting).scene.layout.height > room.height + 5)
          note(where, ["the picture scrolls"]);
      }
    }
  expect(
    [...found].map(([defect, places]) => `${defect}: ${places.slice(0, 3).join(", ")} (${places.length})`),
  ).toEqual([]);
});

it.each([
  ["a handover", "run; at 6.072"],
  ["an election", "run; at 2; crash n1; until timer"],
  ["an expiry", "run; at 2; pause A; at 8; until copies"],
  ["a Redis handover", "run program=redis-token-published; at 6.04"],
  ["a typed put", "run etcd; at 2; type put greeting hello"],
])("no token of %s covers a text where it starts, pauses or stops", async (_, script) => {
  const scripted = await ScriptedRun.of(script);
  const ruler = RULERS["DejaVu Sans"];
  const found = new Set<string>();
  const kinds = new Set<string>();
  for (let i = 0; i < 24; i += 1) {
    for (const { name, room } of WINDOWS.filter((__, j) => (i + j) % 2 === 0)) {
      const picture = pictureOf(scripted.view, { room, language: languageOf("en"), ruler, hasControls: true });
      const { scene } = picture;
      const below = marksIn(stillFaces({ ...picture, scene: { ...scene, hops: [] } }));
      const ends = tokenFaces(scene, true).flatMap(({ kind, box, pointAt, id }) => {
        kinds.add(kind);
        const arrives = scene.hops.find((hop) => hop.id === id)!.stop === undefined;
        const points = (arrives ? [0, 1] : [0]).map(pointAt);
        return points.map(({ x, y }) =>
          plate({ ...box, x: x - box.width / 2, y: y - box.height / 2 }, { fill: "cause" }),
        );
      });
      const marks = [...below, ...ends, ...marksIn(tokenFaces(scene, false))];
      for (const defect of fitDefects(marks, scene.layout, ruler, isWritten(picture))) found.add(`${defect}: ${name}`);
    }
    await scripted.advance(scripted.view.at + 3 * MS);
  }
  expect([...found]).toEqual([]);
  expect(kinds.size).toBeGreaterThanOrEqual(3);
});

describe("the check", () => {
  const ruler = RULERS.Inter;
  const LONG = "a text that is far too long for the place that it has";

  it.each([
    ["holder", [LONG], "rest"],
    ["more", LONG, "nine"],
    ["oneLock", LONG.repeat(2), "believers"],
    ["verbs", { ...PICTURE_MESSAGES.en.verbs, put: [LONG] }, "rest"],
    ["waitsFor", () => [LONG.repeat(2)], "rest"],
  ] as const)("finds a planted message for %s", async (message, planted, state) => {
    const { view } = await ScriptedRun.of(STATES[state]);
    const messages = PICTURE_MESSAGES.en as Record<string, unknown>;
    vi.spyOn(messages, message, "get").mockReturnValue(planted);
    const defects = pictureDefects(view, {
      room: WINDOWS.at(-2)!.room,
      language: languageOf("en"),
      ruler,
      hasControls: true,
    });
    vi.restoreAllMocks();
    expect(defects.join()).toContain(LONG);
  });

  const text = (x: number, size = 13, room = Infinity) =>
    place(words(ruler, "hello", { size }, "ink", { room }), { x, y: 20 });
  const card = plate({ x: 0, y: 0, width: 60, height: 40 }, { radius: 8, fill: "raised" });
  const dashed = plate(
    { x: 0, y: 13, width: 60, height: 14 },
    { radius: 0, edge: { paint: "ink", width: 2, style: "dashed" } },
  );
  const wire: Mark = { is: "line", path: [0, 40].map((y) => ({ x: 20, y })), paint: "line", width: 2 };

  it.each<[string, readonly Mark[]]>([
    ["", [card, ...text(10)]],
    ["is too small", text(10, 12)],
    ["is cut short", text(10, 13, 20)],
    ["leaves the picture", text(190)],
    ["crosses the edge of its plate", [card, ...text(45)]],
    ["is crossed by a wire", [wire, ...text(10)]],
    ["", [wire, card, ...text(10)]],
    ["touches the dashes around it", [dashed, ...text(10)]],
    ["is covered", [...text(45), card]],
    ["overlaps “hello”", [...text(10), ...text(30)]],
    ["overlaps a sign", [...text(10), glyphAt("key", { x: 20, y: 20 }, 16, "ink")]],
  ])("reports “%s”", (defect, marks) => {
    const found = new Set(fitDefects(marks, { width: 200, height: 40 }, ruler, () => false));
    expect([...found]).toEqual(defect === "" ? [] : [`“hello” ${defect}`]);
  });
});
