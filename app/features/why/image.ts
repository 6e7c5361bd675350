/** Exports the diagram's visible window and its question as an image of fixed width. */
import { present } from "../../../engine/index.ts";
import { type Palette, palette } from "../../shared/ui/palette.ts";
import { wrapText } from "./draw/answer.ts";
import { canvasRenderer } from "./draw/canvas-renderer.ts";
import { drawDiagram } from "./draw/diagram.ts";
import type { Renderer } from "./draw/renderer.ts";
import { heightFor, type DiagramInput } from "./draw/context.ts";
import { svgOf } from "./draw/svg-renderer.ts";

const [WIDTH, HEAD, RIM, SHARPNESS] = [1280, 104, 24, 2];

export async function diagramImage(scene: DiagramInput, format: "svg" | "png"): Promise<Blob> {
  const { answer, narrator, reader } = scene;
  const frame = { x: RIM, y: HEAD, width: WIDTH - 2 * RIM, height: Math.max(600, heightFor(reader.chart)) };
  const size = { width: WIDTH, height: HEAD + frame.height + RIM };
  const [colors, title] = [inRgb(palette()), answer ? narrator.phrase(answer.title) : narrator.strings.title];
  const draw = (gfx: Renderer): void => {
    const type = { fill: colors["ink-2"], size: 17 };
    gfx.box({ x: 0, y: 0, ...size }, { fill: colors.paper });
    gfx.text(title, [RIM, 38], { fill: colors.ink, size: 28, bold: true });
    const gist = answer ? wrapText(gfx, narrator.phrase(answer.gist), frame.width, type) : [];
    for (const [row, line] of gist.entries()) gfx.text(line, [RIM, 72 + 21 * row], type);
    drawDiagram({ ...scene, picked: 0 }, gfx, colors, frame);
  };
  const context = contextOf(SHARPNESS * size.width, SHARPNESS * size.height);
  const gfx = canvasRenderer(context, colors.font);
  if (format === "svg") {
    const svg = svgOf({ ...size, title, family: colors.font, measure: (text, type) => gfx.measure(text, type) }, draw);
    return new Blob([svg], { type: "image/svg+xml" });
  }
  context.scale(SHARPNESS, SHARPNESS);
  draw(gfx);
  return present(await new Promise<Blob | null>((resolve) => context.canvas.toBlob(resolve)), "a picture");
}

function contextOf(width: number, height: number): CanvasRenderingContext2D {
  const canvas = Object.assign(document.createElement("canvas"), { width, height });
  return present(canvas.getContext("2d", { willReadFrequently: true }), "a canvas");
}

/** The page's colours are oklch, which few programs besides browsers read. */
function inRgb({ series, font, mono, scale, ...tokens }: Palette): Palette {
  const context = contextOf(1, 1);
  const rgb = (colour: string): string => {
    context.fillStyle = colour;
    context.fillRect(0, 0, 1, 1);
    return `rgb(${context.getImageData(0, 0, 1, 1).data.slice(0, 3).join()})`;
  };
  const plain = Object.fromEntries(Object.entries(tokens).map(([token, colour]) => [token, rgb(colour)]));
  return { ...tokens, ...plain, font, mono, scale, series: (term) => rgb(series(term)) };
}
