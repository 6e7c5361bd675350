/** An entry with its words, on a canvas: under a member, and as the message that carries it. */
import type { Palette } from "../../shared/ui/palette.ts";
import { shorten } from "./words.ts";

export interface Chip {
  readonly words: string;
  readonly width: number;
  readonly height: number;
}

const LETTERS_MAX = 16;

/** Sets the context's type, and shortens the words to the room. Of a put, key and value say enough; of an id, its end. */
export function fitChip(
  context: CanvasRenderingContext2D,
  said: string,
  height: number,
  room: number,
  palette: Palette,
): Chip {
  context.font = `600 ${height * 0.58}px ${palette.font}`;
  const gist = said.replace(/^put (?=.*=)/, "").replaceAll(/[\da-f]{12}(?=[\da-f]{4})/g, "…");
  for (let letters = LETTERS_MAX; ; letters -= 1) {
    const words = shorten(gist, letters);
    const width = Math.max(height, context.measureText(words).width + height / 2);
    if (width <= room || letters === 2) return { words, width, height };
  }
}

export interface ChipLook {
  readonly fill: string;
  readonly ink: string;
  readonly line: string;
  readonly dashed?: boolean;
}

export function drawChip(
  context: CanvasRenderingContext2D,
  { words, width, height }: Chip,
  x: number,
  y: number,
  look: ChipLook,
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
  context.fillText(words, x + width / 2, y + height / 2 + 0.5);
}
