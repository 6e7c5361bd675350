/** Turns the exporter's SVG into pixels or a file. The static pages must not import this, because it has the font. */
import { pngOf, rasterize, withFont } from "./canvas.ts";

export const loadFont = async (): Promise<string> => (await import("../../shared/styles/inter.woff2?inline")).default;

export async function paintImage(svg: string, width?: number): Promise<CanvasRenderingContext2D> {
  return await rasterize(withFont(svg, await loadFont()), width);
}

export async function imageBlob(svg: string, as: "svg" | "png", width?: number): Promise<Blob> {
  return as === "svg" ? new Blob([svg], { type: "image/svg+xml" }) : await pngOf(await paintImage(svg, width));
}
