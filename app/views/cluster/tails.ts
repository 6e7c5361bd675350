/** Draws the last entries of each member's log below the member. It is redrawn only when they or the layout change. */
import { isDown, type LogCell, type MemberView, type SimulationView } from "../../../engine/index.ts";
import { cellAt, counts } from "../../playback/store/entries.ts";
import type { Palette } from "../../shared/ui/palette.ts";
import { type Chip, type ChipStyle, drawChip, fitChip } from "./chip.ts";
import { type StageLayout, TRACK_GAP, TRACK_WIDTH } from "./geometry.ts";

export interface TailsInput {
  readonly view: Pick<SimulationView, "members" | "logs">;
  readonly layout: StageLayout;
  readonly palette: Palette;
  /** Labels an entry, or the snapshot that has replaced it if `cell` is undefined. */
  readonly words: (cell: LogCell | undefined) => string;
}

const GAP = 4;

/** Everything that the drawing depends on, for detecting changes. */
export function tailFacts(view: Pick<SimulationView, "members" | "logs">): readonly unknown[] {
  const facts: unknown[] = [view.logs];
  for (const { lastIndex, commit, durable, fsyncs, liveness } of view.members.values())
    facts.push(lastIndex, commit, durable, fsyncs > 0, liveness);
  return facts;
}

export function drawTails(context: CanvasRenderingContext2D, input: TailsInput): void {
  const { view, layout } = input;
  context.clearRect(0, 0, layout.width, layout.height);
  if (layout.tail > 0) for (const member of view.members.values()) drawTail(context, member, input);
}

function drawTail(context: CanvasRenderingContext2D, member: MemberView, input: TailsInput): void {
  const { layout, palette } = input;
  const place = layout.places.get(member.id);
  if (place === undefined) return;
  const chips = lastChips(context, member, input);
  let x = place.x + chips.reduce((sum, { width }) => sum + width + GAP, -GAP) / 2;
  const y = place.y + layout.disc + (TRACK_GAP + TRACK_WIDTH + 5) * layout.scale;
  context.globalAlpha = isDown(member.liveness) ? 0.5 : 1;
  chips.forEach((chip, i) => {
    drawChip(context, chip, x - chip.width, y, chipStyleOf(member, member.lastIndex - i, input));
    x -= chip.width + GAP;
  });
  if (member.fsyncs > 0) drawDisk(context, x + GAP, y, layout, palette);
  context.globalAlpha = 1;
}

function lastChips(
  context: CanvasRenderingContext2D,
  member: MemberView,
  { view, layout, palette, words }: TailsInput,
): Chip[] {
  const chips: Chip[] = [];
  for (let index = member.lastIndex, room = layout.tail; index > 0; index -= 1) {
    const cell = cellAt(view.logs.get(member.id), index);
    const chip = fitChip(context, words(cell), layout.cell, layout.tail, palette);
    if (chip.width > room) break;
    chips.push(chip);
    room -= chip.width + GAP;
    if (cell === undefined) break;
  }
  return chips;
}

function chipStyleOf({ id, durable }: MemberView, index: number, { view, palette }: TailsInput): ChipStyle {
  const cell = cellAt(view.logs.get(id), index);
  if (cell === undefined) return { fill: palette.sunk, ink: palette["ink-2"], line: palette["line-strong"] };
  const fill = palette.series(cell.term);
  // In forced-colours mode a term has no colour.
  if (counts(view, id, index))
    return { fill, ink: palette["on-term"], line: fill === palette.paper ? palette.ink : fill };
  const ink = index <= durable ? palette.ink : palette["ink-3"];
  return { fill: palette.raised, ink, line: ink, dashed: true };
}

/** Draws a disk icon left of the log while an fsync is in progress. */
function drawDisk(
  context: CanvasRenderingContext2D,
  x: number,
  y: number,
  layout: StageLayout,
  palette: Palette,
): void {
  const w = Math.min(9 * layout.scale, layout.cell * 0.6);
  const left = x - w - 6 * layout.scale;
  const cy = y + layout.cell / 2;
  const h = w * 0.62;
  context.lineWidth = 1.2;
  context.strokeStyle = palette.ink;
  context.fillStyle = palette.accent;
  context.beginPath();
  context.ellipse(left + w / 2, cy + h / 2, w / 2, w * 0.24, 0, 0, Math.PI);
  context.lineTo(left, cy - h / 2);
  context.ellipse(left + w / 2, cy - h / 2, w / 2, w * 0.24, 0, Math.PI, Math.PI * 2);
  context.lineTo(left + w, cy + h / 2);
  context.fill();
  context.stroke();
  context.beginPath();
  context.ellipse(left + w / 2, cy - h / 2, w / 2, w * 0.24, 0, 0, Math.PI);
  context.stroke();
}
