/** Draws the lock's record and a client's notes, for exported images. */
import type { RecordField } from "../../../../engine/api/replay.ts";
import { type Rect, rect, type Shapes, stroke, tag } from "../../../shared/draw/svg.ts";
import type { ExchangeText } from "../../../views/story/stage/record/client-notes.ts";
import type { RecordCell, RecordModel, RecordRow } from "../../../views/story/stage/record/record-model.ts";
import type { DrawStyle } from "../../../views/image/style.ts";
import { text, type TextStyle, widthOf } from "../../../views/image/text.ts";

const INSET = 9;
const SIZE = 13;
const LINE_MAX = 26;
const SERVER_WIDTH = 28;

/** The title and the heads of the columns count too. */
export function linesOf({ columns, rows }: RecordModel): number {
  return rows.reduce((sum, { isSession }) => sum + (isSession ? 2 : 1), columns === undefined ? 1 : 2);
}

export function drawRecord(style: DrawStyle, model: RecordModel, named: RecordField | undefined, box: Rect): Shapes {
  const height = Math.min(LINE_MAX, (box.height - 8) / linesOf(model));
  const top = box.y + (box.height - height * linesOf(model)) / 2;
  const lineAt = (index: number): Rect => ({
    x: box.x + INSET,
    y: top + index * height,
    width: box.width - 2 * INSET,
    height,
  });
  return tag(
    "g",
    { "data-record": "" },
    rect(box, 10, style.raised, stroke(style["line-strong"], 1.2)),
    write(model.title, lineAt(0), { fill: style["ink-2"] }),
    model.columns === undefined ? drawList(style, model, named, lineAt) : drawCopies(style, model, named, lineAt),
  );
}

type LineAt = (index: number) => Rect;

function write(content: string, { x, y, width, height }: Rect, type: Omit<TextStyle, "size">): string {
  return text(content, type.anchor === "end" ? x + width : x, y + height / 2, { size: SIZE, room: width, ...type });
}

function wash(style: DrawStyle, { x, y, width, height }: Rect, field: RecordField): Shapes {
  const box = { x: x - 4, y, width: width + 8, height };
  return rect(box, 5, style["accent-wash"], { ...stroke(style.accent, 1.2), "data-named": field });
}

const textOf = ({ text: value, before }: RecordCell): string => (before === undefined ? value : `${before} → ${value}`);

function typeOf(style: DrawStyle, { tone, isNew }: RecordCell): Omit<TextStyle, "size"> {
  const fills = { good: style.keeping, bad: style.danger, quiet: style["ink-2"] };
  return { fill: tone ? fills[tone] : isNew ? style.accent : style.ink, bold: tone !== "quiet" };
}

/** Two texts at the ends of a line. If they are too long for it, both shrink alike. */
function writeEnds(line: Rect, ...ends: readonly (readonly [string, Omit<TextStyle, "size">])[]): Shapes {
  const widths = ends.map(([content, type]) => widthOf(content, { ...type, size: SIZE }));
  const scale = (line.width - 6) / Math.max(1, (widths[0] ?? 0) + (widths[1] ?? 0));
  return ends.map(([content, type], i) =>
    write(content, line, { ...type, room: (widths[i] ?? 0) * scale, ...(i > 0 && { anchor: "end" }) }),
  );
}

function drawList(style: DrawStyle, { rows }: RecordModel, named: RecordField | undefined, lineAt: LineAt): Shapes {
  const drawRow = ({ label, cells, field, isSession }: RecordRow, index: number): Shapes => {
    const first = lineAt(linesOf({ title: "", rows: rows.slice(0, index) }));
    const values = cells.map((cell) => [textOf(cell), typeOf(style, cell)] as const);
    return [
      named !== undefined &&
        field === named &&
        wash(style, { ...first, height: first.height * (isSession ? 2 : 1) }, named),
      isSession
        ? [write(label, first, { fill: style.ink }), writeEnds({ ...first, y: first.y + first.height }, ...values)]
        : writeEnds(first, [label, { fill: style.ink }], ...values),
    ];
  };
  return rows.map(drawRow);
}

function drawCopies(style: DrawStyle, model: RecordModel, named: RecordField | undefined, lineAt: LineAt): Shapes {
  const { columns = [], rows } = model;
  // The first column has a name, and the others have numbers.
  const shares = columns.map(({ label }, i) => Math.max(label.length, i === 0 ? 10 : 7));
  const before = (column: number): number => shares.slice(0, column).reduce((sum, share) => sum + share, 0);
  const cellAt = (index: number, column: number, span = 1): Rect => {
    const line = lineAt(index);
    const unit = (line.width - SERVER_WIDTH) / before(columns.length);
    const width = unit * (before(column + span) - before(column)) - 9;
    return { ...line, x: line.x + SERVER_WIDTH + unit * before(column), width };
  };
  return [
    columns.map(({ label, field }, column) => {
      const head = cellAt(1, column);
      return [
        field === named && wash(style, { ...head, height: head.height * (rows.length + 1) }, field),
        write(label, head, { fill: style.ink }),
      ];
    }),
    rows.map(({ label, cells }, row) => [
      write(label, lineAt(row + 2), { fill: style.ink, bold: true }),
      cells.map((cell, column) =>
        write(cell.text, cellAt(row + 2, column, cell.field ? 1 : columns.length), typeOf(style, cell)),
      ),
    ]),
  ];
}

export interface ClientNotes {
  /** Its fault and its timer. */
  readonly states: readonly string[];
  readonly exchanges: readonly ExchangeText[];
}

const NOTE_SIZE = 12;
const NOTE_LINE = 15;

interface NotePart {
  readonly content: string;
  readonly type: TextStyle;
}

const PART_GAP = 5;

const widthOfParts = (parts: readonly NotePart[]): number =>
  parts.reduce((sum, { content, type }) => sum + widthOf(content, type), 0);

/** The states share a line, and a request shares one with its result. A long line is split while the box has room. */
export function drawNotes(style: DrawStyle, { states, exchanges }: ClientNotes, box: Rect): Shapes {
  const fills = { open: style["ink-2"], succeeded: style.keeping, failed: style.danger };
  const part = (content: string, fill: string, bold = true): NotePart => ({
    content,
    type: { size: NOTE_SIZE, fill, bold },
  });
  const groups = [
    states.map((state, i) => part(i < states.length - 1 ? `${state},` : state, style.accent)),
    ...exchanges.map(({ request, result, state }) => [
      part(request, style.ink, false),
      part(`→ ${result}`, fills[state]),
    ]),
  ].filter((parts) => parts.length > 0);
  const roomFor = (parts: readonly NotePart[]): number => box.width - 2 * INSET - PART_GAP * (parts.length - 1);
  let spare = Math.floor(box.height / NOTE_LINE) - groups.length;
  const lines = groups.flatMap((parts) => {
    if (spare <= 0 || parts.length === 1 || widthOfParts(parts) <= roomFor(parts)) return [parts];
    spare -= 1;
    return [parts.slice(0, -1), parts.slice(-1)];
  });
  return lines.map((parts, line) => {
    const scale = Math.min(1, roomFor(parts) / widthOfParts(parts));
    return parts.map(({ content, type }, i) => {
      const x = box.x + INSET + widthOfParts(parts.slice(0, i)) * scale + PART_GAP * i;
      return text(content, x, box.y + (line + 0.7) * NOTE_LINE, { ...type, room: widthOf(content, type) * scale });
    });
  });
}
