/** Draws a log entry as a labelled chip on a canvas, both under a member and as a message in flight. */
import type { Palette } from "../../shared/ui/palette.ts";
import { shorten } from "./labels.ts";

export interface Chip {
  readonly label: string;
  readonly width: number;
  readonly height: number;
}

const LETTERS_MAX = 16;

/** Sets the context's font and shortens the label to fit. A put keeps its key and value, and an id keeps its end. */
export function fitChip(
  context: CanvasRenderingContext2D,
  summary: string,
  height: number,
  room: number,
  palette: Palette,
): Chip {
  context.font = `600 ${height * 0.66}px ${palette.font}`;
  const gist = summary.replace(/^put (?=.*=)/, "").replaceAll(/[\da-f]{12}(?=[\da-f]{4})/g, "…");
  for (let letters = LETTERS_MAX; ; letters -= 1) {
    const label = shorten(gist, letters);
    const width = Math.max(height, context.measureText(label).width + height / 2);
    if (width <= room || letters === 2) return { label, width, height };
  }
}

export interface ChipStyle {
  readonly fill: string;
  readonly ink: string;
  readonly line: string;
  readonly dashed?: boolean;
}

export function drawChip(
  context: CanvasRenderingContext2D,
  { label, width, height }: Chip,
  x: number,
  y: number,
  look: ChipStyle,
): void {
  context.beginPath();
  context.roundRect(x, y, width, height, height / 5);
  context.fillStyle = look.fill;
  context.fill();
  context.setLineDash(look.dashed === true ? [3, 2.5] : []);
  context.lineWidth = 1.25;
  context.strokeStyle = look.line;
  context.stroke();
  context.setLineDash([]);
  context.textAlign = "center";
  context.textBaseline = "middle";
  context.fillStyle = look.ink;
  context.fillText(label, x + width / 2, y + height / 2 + 0.5);
}
