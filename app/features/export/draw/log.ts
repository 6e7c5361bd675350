/** One member's log, for every exported image. */
import { type Rect, rect, type Shapes, stroke } from "../../../shared/draw/svg.ts";
import { centreOf } from "../../../views/stage/stack/picture/geometry.ts";
import type { DrawStyle } from "./style.ts";
import { text } from "./text.ts";

export interface EntryDrawing {
  readonly box: Rect;
  readonly term: number;
  readonly isCommitted: boolean;
  readonly label: string;
  /** A smaller line above the label. */
  readonly heading: string | null;
  /** The colour of an outline that singles the entry out. */
  readonly outline?: string | null;
}

export interface LogDrawing {
  readonly entries: readonly EntryDrawing[];
  /** It stands where the log has no entries: for a snapshot, or for the whole log. */
  readonly remark: { readonly words: string; readonly box: Rect };
  /** In a grid, the term is the lesson, so a committed entry has its full colour. */
  readonly isSolid: boolean;
}

export function drawLog(style: DrawStyle, { entries, remark: { words, box }, isSolid }: LogDrawing): Shapes {
  const type = { size: Math.min(13, box.height * 0.8), fill: style["ink-2"], room: box.width - 8 };
  return [text(words, box.x + 4, centreOf(box).y, type), entries.map((entry) => drawEntry(style, entry, isSolid))];
}

/** An entry that the member does not know to be committed is dashed. */
function drawEntry(style: DrawStyle, entry: EntryDrawing, isSolid: boolean): Shapes {
  const { box, term, isCommitted, label, heading, outline } = entry;
  const { x, y } = centreOf(box);
  const fill = isCommitted ? style.term(term, isSolid ? "color" : "wash") : style.raised;
  const ink = isCommitted && isSolid ? style["on-term"] : style.term(term, "ink");
  const edge = outline ?? (isCommitted ? null : ink);
  const size = Math.min(box.height * (heading === null ? 0.8 : 0.42), heading === null || isSolid ? 13 : 16);
  const type = { size, bold: true, fill: ink, anchor: "middle", room: box.width - 2 } as const;
  const labelY = heading === null ? y : y + box.height / 5;
  return [
    rect(box, isSolid ? 4 : 8, fill, edge === null ? {} : stroke(edge, outline ? 2.5 : 1.5, !isCommitted && "5 4")),
    text(heading ?? "", x, y - box.height / 5, { ...type, size: size - 3, bold: false, room: box.width - 6 }),
    text(label, x, labelY, type),
  ];
}
