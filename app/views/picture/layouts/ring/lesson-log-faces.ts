/** What a lesson adds to the logs: marks on entries, the applied values, the commit index's name, and their key. */
import { majority } from "../../../../../engine/index.ts";
import { shorten } from "../../../../shared/shorten.ts";
import { leaderId, storedConfOf } from "../../../../shared/view/facts.ts";
import { RAFT_MESSAGES } from "../../../stage/raft/messages.ts";
import type { FootFace, LogFace } from "../../faces/log.ts";
import type { Box } from "../../marks/geometry.ts";
import { type Edge, type Mark, type Paint, plate, type PlateLook } from "../../marks/marks.ts";
import { PICTURE_MESSAGES } from "../../scene/messages.ts";
import { type Piece, place, placeIn, row, words } from "../../marks/pieces.ts";
import { laneAt } from "../../scene/routes.ts";
import type { SceneContent } from "../../scene-content.ts";
import type { Type } from "../../marks/text-fit.ts";
import { VALUE_SHOWN } from "../../systems/register/step-text.ts";
import type { MarkedEntry } from "./lesson-comparisons.ts";
import type { LessonLayout } from "./lesson-layout.ts";
import { RING_WORDS } from "./lesson-messages.ts";

const SMALL: Type = { size: 13 };
const STRONG: Type = { size: 13, weight: 700 };
const VALUE: Type = { size: 15, weight: 700 };
const FRAME = { rim: 1.5, radius: 11.5 };
const EDGES: Readonly<Record<MarkedEntry["is"], Edge>> = {
  compared: { paint: "asking", width: 3 },
  overwritten: { paint: "danger", width: 3 },
};
const SAMPLE = { side: 13, bar: 3 };
const CORNER = { from: 34, inset: 4, down: 10 };
const KEY_GAP = 12;

export function withMarks(scene: SceneContent, log: LogFace, lane: number, marked: readonly MarkedEntry[]): LogFace {
  const { layout, first } = scene;
  const frames = marked
    .filter(({ id }) => id === log.id)
    .flatMap(({ index, is, was }): Mark[] => {
      const cell = laneAt(layout, lane).cells[index - first];
      if (cell === undefined) return [];
      const frame = plate(grown(cell, FRAME.rim), { radius: FRAME.radius, edge: EDGES[is] });
      return [frame, ...(was ? oldTermMarks(scene, lane, index, cell, was.term) : [])];
    });
  return { ...log, pointers: { marks: [...frames, ...(log.pointers?.marks ?? [])] } };
}

/** The term of an overwritten entry is struck out: in its empty place, or in the corner of a cell that has only a number. */
function oldTermMarks(
  { ruler, logs }: SceneContent,
  lane: number,
  index: number,
  cell: Box,
  term: number,
): readonly Mark[] {
  const struck = (type: Type): Piece => words(ruler, String(term), type, "danger-ink", { isStruck: true });
  const successor = logs[lane]?.cells.find((one) => one.index === index);
  if (successor === undefined) return placeIn(struck(VALUE), cell);
  if (successor.verb.length > 0 || cell.width < CORNER.from) return [];
  return place(struck(STRONG), { x: cell.x + cell.width - CORNER.inset, y: cell.y + CORNER.down }, "end");
}

const grown = ({ x, y, width, height }: Box, by: number): Box => ({
  x: x - by,
  y: y - by,
  width: width + 2 * by,
  height: height + 2 * by,
});

const appliedColumn = ({ width, appliedWidth }: LessonLayout, line: Box): Box => ({
  ...line,
  x: width - appliedWidth,
  width: appliedWidth,
});

export function withApplied(
  scene: SceneContent,
  layout: LessonLayout,
  log: LogFace,
  lane: number,
  ink: Paint,
): LogFace {
  const { view, ruler, language } = scene;
  const { value = null, liveness } = view.members.get(log.id) ?? {};
  // A member's state is in its memory, and a crash loses it.
  if (layout.appliedWidth === 0 || value === null || liveness === "crashed") return log;
  const text = shorten(value, VALUE_SHOWN);
  const piece = words(ruler, text, ruler.shrink(text, VALUE, layout.appliedWidth - 8), ink);
  return {
    ...log,
    label: `${log.label}, ${RING_WORDS[language.lang].applied} ${value}`,
    marks: [...log.marks, ...placeIn(piece, appliedColumn(layout, laneAt(layout, lane).box))],
  };
}

/** @param taken the left edge of the headings that the line already has */
export function headMarks(scene: SceneContent, layout: LessonLayout, namesCommit: boolean, taken: number): Mark[] {
  const { view, ruler, language } = scene;
  const { rowsHead, appliedWidth } = layout;
  const messages = RING_WORDS[language.lang];
  const leader = [...view.members.values()].find(({ id }) => id === leaderId(view));
  const room = Math.min(taken, layout.width - appliedWidth) - rowsHead.x - SAMPLE.bar - KEY_GAP;
  const text =
    namesCommit && leader ? ruler.fit([...messages.commitIndex(leader.id, leader.commit), ""], STRONG, room) : "";
  const isApplying = appliedWidth > 0 && [...view.members.values()].some(({ value }) => value !== null);
  return [
    ...placeIn(text !== "" && row(5, barSample(), words(ruler, text, STRONG, "ink")), rowsHead, "start"),
    ...placeIn(isApplying && words(ruler, messages.applied, SMALL, "ink-2"), appliedColumn(layout, rowsHead)),
  ];
}

function sample(look: PlateLook, width = SAMPLE.side): Piece {
  const size = { width, height: SAMPLE.side };
  return { ...size, marksAt: (corner) => [plate({ ...corner, ...size }, look)] };
}

const barSample = (): Piece => sample({ fill: "ink" }, SAMPLE.bar);

/** The key names the scene's own marks first. What has no room is left out. */
export function lessonFoot(
  scene: SceneContent,
  layout: LessonLayout,
  foot: FootFace,
  marked: readonly MarkedEntry[],
  namesCommit: boolean,
): FootFace {
  const { ruler, language } = scene;
  const messages = RING_WORDS[language.lang];
  const key = (piece: Piece, text: string): Piece => row(4, piece, words(ruler, text, SMALL, "ink-2"));
  const kinds = [...new Set(marked.map(({ is }) => is))];
  const keys = [
    ...kinds.map((is) => key(sample({ radius: 4, edge: { ...EDGES[is], width: 2.5 } }), messages[is])),
    key(barSample(), namesCommit ? "commitIndex" : PICTURE_MESSAGES[language.lang].committed),
  ];
  const fits = (some: readonly Piece[]): boolean => row(KEY_GAP, ...some).width <= layout.legend.width;
  const dashed = sample({ radius: 4, edge: { paint: "ink-2", width: 1.5, style: "dashed" } });
  const last = messages.uncommitted.map((text) => key(dashed, text)).find((one) => fits([...keys, one]));
  const fitting = keys.filter((_, i) => fits(keys.slice(0, i + 1)));
  return {
    ...foot,
    marks: votersMarks(scene, layout.voters),
    legend: { marks: placeIn(row(KEY_GAP, ...fitting, last), layout.legend, "end") },
  };
}

function votersMarks({ view, ruler, language }: SceneContent, box: Box): readonly Mark[] {
  const conf = storedConfOf(view);
  if (conf === null || box.height === 0) return [];
  const { voters, votersOutgoing } = conf;
  const { halves } = RAFT_MESSAGES[language.lang];
  const wordings =
    votersOutgoing.length > 0
      ? [`${halves[0]}: ${voters.join(" ")}. ${halves[1]}: ${votersOutgoing.join(" ")}.`, ""]
      : RING_WORDS[language.lang].voters(voters.join(", "), majority(voters.length), voters.length);
  return placeIn(words(ruler, ruler.fit(wordings, STRONG, box.width), STRONG, "ink"), box);
}
