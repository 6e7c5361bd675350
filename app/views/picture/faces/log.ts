/** The members' logs, on one axis of indexes, and the row under them. */
import type { ProcessId } from "../../../../engine/index.ts";
import { indexOfEntry } from "../model/hops.ts";
import type { Count, LogContent, Tone } from "../model/content.ts";
import type { Box } from "../marks/geometry.ts";
import { type Face, type Figure, glyphAt, type Mark, type Paint, plate, squareAt } from "../marks/marks.ts";
import { FAULT_WORDS } from "../scene/fault-messages.ts";
import type { Layout } from "../scene/layout.ts";
import { PICTURE_MESSAGES } from "../scene/messages.ts";
import { badge, coin, column, figure, type Piece, place, placeIn, row, words } from "../marks/pieces.ts";
import { boxAt, countOf, hasTermTags, laneAt } from "../scene/routes.ts";
import type { SceneContent } from "../scene-content.ts";
import type { Type } from "../marks/text-fit.ts";
import { type CellFace, cellFace } from "./cell.ts";
import { HEADING_GAP, headingOf, REMARK } from "./heading.ts";
import { missingMarks, stageMarks } from "./lag.ts";
import { onLane } from "./lane.ts";
import { DOWN, tonesOf } from "./tones.ts";
import { turnoutPiece, turnoutWordings } from "./turnout.ts";

/** Its own marks stand where it has no entries. */
export interface LogFace extends Face {
  readonly id: ProcessId;
  readonly label: string;
  /** For screen readers, where the logs are the subject. */
  readonly summary?: string | undefined;
  readonly cells: readonly CellFace[];
  readonly commitBar: Figure | null;
  readonly count: Figure | null;
  /** In a log that is behind, the tags that end each stretch of entries. */
  readonly stages: Face;
  /** What Raft's own picture marks on the cells. */
  readonly pointers?: Face;
}

export interface FootFace extends Face {
  /** The key to the commit bar. */
  readonly legend: Face;
  /** The voters that answer, while some do not, and the count as a sentence. */
  readonly turnout: (Figure & { readonly label: string }) | null;
  readonly indexes: readonly (Figure & { readonly index: number })[];
  /** The button that explains the marks. */
  readonly help: Figure | null;
  /** The button that opens the older entries. */
  readonly older: Figure | null;
}

const SMALL: Type = { size: 13 };
const COMMIT_BAR = { width: 3, overhang: 2, radius: 2 };
const LEGEND = { barHeight: 12.8, gap: 4 };
/** From this size, the end of a lane has a larger count. */
const LARGE_COUNT = { width: 80, height: 56 };
/** The room that the heading leaves for the button of the older entries. */
const OLDER = { side: 24, glyph: 17.6 };

/** From a disc's lower edge to the middle of a line of text that just clears a term on that edge. */
const TERM_HANGS = 14;

const COUNT_PAINTS: Readonly<Record<Tone, Paint | null>> = { neutral: null, asking: "asking", danger: "danger-ink" };

export function logFace(scene: SceneContent, log: LogContent, lane: number): LogFace {
  const { layout, members, language } = scene;
  const { id, cells, barAt, filled } = log;
  const tones = ["down", "removed", "unstarted"].includes(members[lane]?.look ?? "") ? DOWN : tonesOf(scene);
  const first = boxAt(laneAt(layout, lane).cells, 0);
  const gap = layout.log.pitch - first.width;
  const bar = {
    x: first.x + (barAt ?? 0) * layout.log.pitch - (gap + COMMIT_BAR.width) / 2,
    y: first.y - COMMIT_BAR.overhang,
    width: COMMIT_BAR.width,
    height: first.height + 2 * COMMIT_BAR.overhang,
  };
  const count = countIn(scene, lane);
  // The last of several low lanes has the row of indexes right under its cells.
  const isAboveIndexes = lane === members.length - 1 && !hasTermTags(layout);
  const missing = hasAlarmIn(scene, log, lane) ? [] : missingMarks(scene, log, lane);
  // A count and a lag stand after the last cell, which is the place of an empty log's remark.
  const isTaken = filled === 0 && (missing.length > 0 || count !== null);
  return {
    id,
    label: log.missing ? `${log.label}, ${FAULT_WORDS[language.lang].notReceived(log.missing.count)[0]}` : log.label,
    part: ["log", id],
    marks: [...(isTaken ? [] : remarkOf(scene, log, lane, first)), ...missing],
    cells: cells.map((cell) => cellFace(scene, lane, cell, tones)),
    commitBar: barAt === null ? null : { box: bar, marks: [plate(bar, { fill: tones.fill("ink") })] },
    count: count && countFace(scene, count, countOf(layout, lane, filled)),
    stages: { marks: stageMarks(scene, log, lane, isAboveIndexes ? "upper" : "lower") },
  };
}

/** In a narrow picture, the last member has no room beside it to say that it lacks a quorum, so its empty log says that. */
function hasAlarmIn({ members, layout: { slotKind } }: SceneContent, { note }: LogContent, lane: number): boolean {
  const isCramped = lane === members.length - 1 && (slotKind === "edge" || slotKind === "coin");
  return isCramped && note.length > 0 && members[lane]?.isAlone === true;
}

function remarkOf(scene: SceneContent, log: LogContent, lane: number, first: Box): readonly Mark[] {
  const { ruler, language } = scene;
  const { snapshot, note } = log;
  const { pitch, columns, hasTwoLines } = scene.layout.log;
  const messages = PICTURE_MESSAGES[language.lang];
  const ink = tonesOf(scene).ink("ink-2");
  const box = { ...first, width: first.width + ((snapshot || columns) - 1) * pitch };
  const hasAlarm = hasAlarmIn(scene, log, lane);
  const lines = hasTwoLines && !hasAlarm ? 2 : 1;
  const fitting = note.find((one) => ruler.wrap(one, SMALL, box.width).length <= lines) ?? note.at(-1) ?? "";
  if (snapshot === 0) {
    const alarm = hasAlarm && words(ruler, messages.noQuorum, { ...SMALL, weight: 650 }, "danger-ink");
    // A single line has room for only one of them.
    const rest = (hasTwoLines || !alarm) && words(ruler, fitting, SMALL, ink, { room: box.width, lines });
    return placeIn(onLane(scene, lane, column(0, alarm, rest)), box, "start");
  }
  const text = ruler.fit(messages.snapshot, SMALL, box.width - 4);
  return [
    plate(box, { radius: 8, fill: "raised", edge: { paint: "line-strong", width: 1.5 } }),
    ...placeIn(words(ruler, text, SMALL, ink), box),
  ];
}

/** A phone has room only for a number of votes. */
function countIn({ members, layout }: SceneContent, lane: number): Count | null {
  const { count = null } = members[lane] ?? {};
  if (layout.isPhone) return count?.tone === "asking" ? { ...count, what: [] } : null;
  return count;
}

function countFace(scene: SceneContent, { figure: figures, what, tone }: Count, box: Box): Figure {
  const { ruler, layout } = scene;
  const tones = tonesOf(scene);
  const isLarge = box.width > LARGE_COUNT.width && box.height > LARGE_COUNT.height;
  const number = ruler.fit(figures, { size: 14, weight: 700 }, box.width - 6);
  const type = ruler.shrink(number, { size: isLarge ? 19 : 15, weight: 700 }, box.width - 10);
  const unit = layout.log.hasTwoLines ? ruler.fit([...what, ""], SMALL, box.width - 4) : "";
  const lines = column(
    0,
    words(ruler, number, type, COUNT_PAINTS[tone] ?? tones.ink("ink")),
    words(ruler, unit, SMALL, COUNT_PAINTS[tone] ?? tones.ink("ink-2")),
  );
  return { box, marks: placeIn(lines, box) };
}

export function footFace(scene: SceneContent): FootFace {
  const { layout, ruler, hasControls } = scene;
  const { lanes } = scene.model;
  const { heads, log, isSide, width } = layout;
  const ink = tonesOf(scene).ink("ink");
  const y = heads.raft.y + heads.raft.height / 2;

  const isBar = lanes.legend.of === "bar";
  const sampleWidth = isBar ? COMMIT_BAR.width : LEGEND.barHeight;
  // While the logs are scrolled back, the number of later entries takes the legend's place.
  const later = lanes.last - (scene.first + log.columns - 1);
  const legendText = later > 0 ? PICTURE_MESSAGES[scene.language.lang].later(later) : lanes.legend.text;
  const legendWidth = ruler.roomFor(legendText, SMALL) + sampleWidth + LEGEND.gap + 1;
  const legendX = width - Math.max(legendWidth, isSide ? laneAt(layout, 0).tail.width + 5 : 0);
  const sample = { x: legendX, y: y - LEGEND.barHeight / 2, width: sampleWidth, height: LEGEND.barHeight };
  const legend = [
    ...(later > 0
      ? []
      : [plate(sample, isBar ? { fill: ink } : { radius: 3, edge: { paint: ink, width: 1.5, style: "dashed" } })]),
    ...place(words(ruler, legendText, SMALL, later > 0 ? ink : "ink-3"), { x: legendX + sampleWidth + LEGEND.gap, y }),
  ];

  // Where the store stands below, a trail crosses this row on its way to the bay.
  const headWidth = Math.min(log.x - OLDER.side, isSide ? Infinity : boxAt(layout.keys, 0).width - 6);
  const title = ruler.fit(lanes.title, { size: 15, weight: 700 }, headWidth - OLDER.side - HEADING_GAP);
  const { marks, rest } = headingOf(scene, title, { ...heads.raft, width: headWidth }, ink);
  const hasHelp = hasControls && !scene.isRaftCovered;
  const isBesideIndexes = isSide && y < indexRowOf(layout) + heads.raft.height;
  // The count of voters matters more than a trail's clear way, and leaves room only for the two buttons.
  const rowRoom = (isBesideIndexes ? log.x : legendX) - OLDER.side - rest.x;
  const turnout = scene.isRaftCovered ? null : lanes.turnout;
  const count = turnout && turnoutPiece(scene, turnout, rowRoom - (hasHelp ? OLDER.side + HEADING_GAP : 0));
  const help = hasHelp ? helpPiece(scene, count ? rowRoom - count.width - HEADING_GAP : rest.width) : null;
  const aboutRoom = rest.width - 8 - (help ? help.width + HEADING_GAP : 0);
  const about = words(ruler, count ? "" : ruler.fit(lanes.about, REMARK, aboutRoom), REMARK, "ink-3");
  const taken = (count ?? about).width;

  const hasLogs = scene.cover === null;
  const hasOlder = hasLogs && hasControls && lanes.last > log.columns;
  const helpX = rest.x + taken + (taken && HEADING_GAP);
  const older = { x: Math.max(helpX + (help?.width ?? 0) + OLDER.side / 2, Math.min(log.x, legendX) - 10), y };
  return {
    marks: scene.isRaftCovered ? [] : [...marks, ...placeIn(about, rest, "start")],
    // On its way to a store below, a trail would cross the legend.
    legend: { marks: hasLogs && (isSide || scene.chain === null || later > 0) ? legend : [] },
    turnout:
      turnout && count
        ? { ...figure(count, { x: rest.x, y: belowTerm(scene, y) }), label: turnoutWordings(scene, turnout)[0] ?? "" }
        : null,
    indexes: hasLogs && isSide ? indexFaces(scene) : [],
    help: help && figure(help, { x: helpX, y }),
    older: hasOlder
      ? { box: squareAt(older, OLDER.side), marks: [glyphAt("left", older, OLDER.glyph, "ink-3")] }
      : null,
  };
}

/** The count of voters stands a little lower where the last member's term hangs from its disc into the row. */
function belowTerm({ layout }: SceneContent, y: number): number {
  const { disc } = laneAt(layout, layout.lanes.length - 1);
  return layout.slotKind === "edge" && !layout.lines ? Math.max(y, disc.y + layout.radius + TERM_HANGS) : y;
}

/** Where its words have no room, the question mark stands alone. */
function helpPiece({ ruler, language }: SceneContent, room: number): Piece {
  const mark = coin(words(ruler, "?", { ...SMALL, weight: 700 }, "on-strong"), 18, { fill: "cause" });
  const text = ruler.fit([PICTURE_MESSAGES[language.lang].help, ""], REMARK, room - OLDER.side);
  return badge(row(4, mark, words(ruler, text, REMARK, "cause")), { height: OLDER.side, padding: 3, radius: 0 });
}

const indexRowOf = (layout: Layout): number => laneAt(layout, layout.lanes.length - 1).box.y + layout.laneHeight + 2;

function indexFaces({ layout, ruler, first, logs, model }: SceneContent): FootFace["indexes"] {
  const { indexLabel } = model.lanes;
  if (indexLabel === undefined) return [];
  const { heads, log } = layout;
  const y = indexRowOf(layout);
  return Array.from({ length: Math.max(...logs.map(({ filled }) => filled)) }, (_, i) => {
    const index = first + i;
    const bold: Type = { ...SMALL, weight: 700 };
    const text = ruler.fit(indexLabel(index), bold, log.pitch);
    const isMarked = [...model.marks.entry].some((id) => indexOfEntry(id) === index);
    const box = { ...heads.raft, y, x: log.x + i * log.pitch, width: log.cell.width };
    return { index, box, marks: placeIn(words(ruler, text, isMarked ? bold : SMALL, isMarked ? "ink" : "ink-3"), box) };
  });
}
