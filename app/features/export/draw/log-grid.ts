/** Draws the servers' Raft logs and the latest client call, for exported images. */
import { sum } from "d3-array";
import { callsAt, isStale } from "../../../../engine/replay.ts";
import { cellOf, type Rect, rect, type Shapes } from "../../../shared/draw/svg.ts";
import { LOG_MESSAGES } from "../../../views/stage/log/messages.ts";
import { type LogModel, type LogRow, rowLayout } from "../../../views/stage/log/model.ts";
import { answerOf } from "../../../views/story/stage/cluster/call-text.ts";
import { CLUSTER_MESSAGES } from "../../../views/story/stage/cluster/messages.ts";
import { logModel } from "../../../views/story/stage/cluster/models.ts";
import { drawHighlight, type StageFrame } from "./highlight.ts";
import { drawLog } from "./log.ts";
import type { DrawStyle } from "./style.ts";
import { text, widthOf } from "./text.ts";

const LINE_PX = 19;
const NAME_WIDTH = 30;
const GAP = 3;
/** Columns are as wide as their labels need at this size, within these bounds. */
const LABEL = { size: 12, bold: true, least: 36, most: 150, term: 22 };

/** An image has smaller text than the stage, and no column for the terms. */
const TEXT_DENSITY = 1.6;

type Column = Pick<Rect, "x" | "width">;

const endOf = (column: Column | undefined): number => (column ? column.x + column.width : 0);
/** The paper's name for a server stands beside ours. */
const nameWidthIn = ({ showsOnlyTerms }: LogModel): number => (showsOnlyTerms ? 1.5 * NAME_WIDTH : NAME_WIDTH);

export function drawLogs(style: DrawStyle, moment: StageFrame, box: Rect): Shapes {
  const { replay, at } = moment;
  const strings = CLUSTER_MESSAGES[style.lang];
  const model = logModel(replay, at, style.strings, box.width * TEXT_DENSITY, moment.paperNames);
  const { length } = model.rows;
  const call = callsAt(replay, at).at(-1);
  const rows = { ...box, y: box.y + LINE_PX, height: Math.min(box.height - 2.4 * LINE_PX, 46 * length) };
  const columns = columnsOf(model, box);
  const small = { size: 11, fill: style["ink-2"] };
  return [
    text(LOG_MESSAGES[style.lang].index, box.x, box.y + 6, { ...small, room: NAME_WIDTH }),
    columns
      .slice(0, model.columns)
      .map(({ x, width }, i) =>
        text(String(model.first + i), x + width / 2, box.y + 6, { ...small, anchor: "middle" }),
      ),
    model.fields.map((heading, i) =>
      text(heading, endOf(columns[model.columns + i]), box.y + 6, { ...small, anchor: "end" }),
    ),
    model.rows.map((row, i) => drawRow(style, model, row, columns, cellOf(rows, i, 1, length, length > 5 ? 2 : 4))),
    drawHighlight(style, moment, "logs", { ...box, height: rows.height + LINE_PX }, 4, 5),
    call &&
      text(
        `${call.does === "write" ? strings.write(call.value ?? "") : strings.read} → ${answerOf(call, replay, strings)}`,
        box.x,
        rows.y + rows.height + 18,
        { size: 15, bold: true, fill: isStale(call, replay) ? style.danger : style.ink, room: box.width },
      ),
  ];
}

/** The entries' columns, followed by those of the fields. */
function columnsOf(model: LogModel, box: Rect): Column[] {
  const entries = model.rows.flatMap((row) => rowLayout(model, row).entries);
  const labels = [
    ...Array.from({ length: model.columns }, (_, i) =>
      entries.filter(({ index }) => index === model.first + i).map(({ label }) => label),
    ),
    ...model.fields.map((heading, i) => [
      // Only the last heading of a plain grid has free room to its left.
      model.fields.length > 1 ? heading : "",
      ...model.rows.map(({ fields }) => fields[i]?.text ?? ""),
    ]),
  ];
  const needs = labels.map((column, i) =>
    model.showsOnlyTerms && i < model.columns
      ? LABEL.term
      : Math.min(LABEL.most, Math.max(LABEL.least, ...column.map((label) => widthOf(label, LABEL) + 8))),
  );
  const scale = (box.width - nameWidthIn(model) + GAP) / sum(needs);
  return needs.map((need, i) => ({
    x: box.x + nameWidthIn(model) + scale * sum(needs.slice(0, i)),
    width: scale * need - GAP,
  }));
}

function drawRow(style: DrawStyle, model: LogModel, row: LogRow, columns: readonly Column[], box: Rect): Shapes {
  const messages = LOG_MESSAGES[style.lang];
  const y = box.y + box.height / 2;
  const type = { size: Math.min(15, box.height * 0.8), fill: style.ink, bold: true };
  const { before, entries } = rowLayout(model, row);
  const left = box.x + nameWidthIn(model);
  const snapshot = { ...box, x: left, width: (columns[before]?.x ?? left) - left - GAP };
  const hasTwoLines = box.height > 26 && !model.showsOnlyTerms;
  return [
    text(row.id, box.x, y, type),
    model.showsOnlyTerms &&
      text(row.status, left - GAP, y, { size: Math.min(11, type.size), fill: style["ink-2"], anchor: "end" }),
    before > 0 && rect(snapshot, 4, style.line),
    drawLog(style, {
      isSolid: true,
      remark:
        before > 0
          ? { words: messages.snapshot, box: snapshot }
          : { words: row.note ?? "", box: { ...box, x: left, width: box.x + box.width - left } },
      entries: entries.map(({ index, term, kind, label, isCommitted }) => ({
        box: { ...box, ...columns[index - model.first] },
        term,
        isCommitted,
        label: model.showsOnlyTerms ? String(term) : kind === "no-op" ? messages.noOp : label,
        heading: hasTwoLines ? style.strings.term(term) : null,
      })),
    }),
    row.fields.map((field, i) =>
      text(field.text, endOf(columns[model.columns + i]), y, {
        ...type,
        size: Math.min(type.size, 13),
        fill: field.isViolation ? style.danger : style.ink,
        anchor: "end",
        room: columns[model.columns + i]?.width ?? 0,
      }),
    ),
  ];
}
