/** Draws a log entry in flight as a labelled chip on a canvas. */
import type { Palette } from "../../../shared/ui/palette.ts";
import { shorten } from "../../../shared/shorten.ts";

const HEIGHT = 20;
const WIDTH_MAX = 136;
const LETTERS_MAX = 16;

export function chipSize(context: CanvasRenderingContext2D, summary: string, palette: Palette): [number, number] {
  context.font = `600 13px ${palette.font}`;
  return [fit(context, summary).width, HEIGHT];
}

/** The chip is centred on the context's origin. */
export function drawChip(context: CanvasRenderingContext2D, summary: string, palette: Palette): void {
  context.font = `600 13px ${palette.font}`;
  const { label, width } = fit(context, summary);
  context.beginPath();
  context.roundRect(-width / 2, -HEIGHT / 2, width, HEIGHT, HEIGHT / 5);
  context.fillStyle = palette.raised;
  context.fill();
  context.setLineDash([]);
  context.lineWidth = 1.25;
  context.strokeStyle = palette["leading-ink"];
  context.stroke();
  context.textAlign = "center";
  context.textBaseline = "middle";
  context.fillStyle = palette.ink;
  context.fillText(label, 0, 0.5);
}

/** Shortens the label to fit. A put keeps its key and value, and an id keeps its end. */
function fit(context: CanvasRenderingContext2D, summary: string): { readonly label: string; readonly width: number } {
  const gist = summary.replace(/^put (?=.*=)/, "").replaceAll(/[\da-f]{12}(?=[\da-f]{4})/g, "…");
  for (let letters = LETTERS_MAX; ; letters -= 1) {
    const label = shorten(gist, letters);
    const width = Math.max(HEIGHT, context.measureText(label).width + HEIGHT / 2);
    if (width <= WIDTH_MAX || letters === 2) return { label, width };
  }
}
