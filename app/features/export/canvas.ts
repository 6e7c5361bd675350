/** Rasterises SVG in the browser. */
import { present } from "../../../engine/index.ts";
import type { Rect } from "../../shared/draw/svg.ts";

/** The Content-Security-Policy allows `data:` images, but not `blob:`. */
export const dataUrlOf = (svg: string): string => `data:image/svg+xml,${encodeURIComponent(svg)}`;

/**
 * @param width in pixels. Default: twice the width of what is drawn.
 * @param crop the part of the SVG to draw. Default: all of it.
 */
export async function rasterize(svg: string, width?: number, crop?: Rect): Promise<CanvasRenderingContext2D> {
  const image = Object.assign(new Image(), { src: dataUrlOf(svg) });
  await image.decode();
  const part = crop ?? { x: 0, y: 0, width: image.width, height: image.height };
  const canvas = document.createElement("canvas");
  canvas.width = width ?? 2 * part.width;
  canvas.height = Math.round((canvas.width * part.height) / part.width);
  const context = present(canvas.getContext("2d", { willReadFrequently: true }), "a canvas");
  const scaleX = canvas.width / part.width;
  const scaleY = canvas.height / part.height;
  context.drawImage(image, -part.x * scaleX, -part.y * scaleY, image.width * scaleX, image.height * scaleY);
  return context;
}

export async function pngOf({ canvas }: CanvasRenderingContext2D): Promise<Blob> {
  return present(await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve)), "a PNG");
}

export async function imageBlob(svg: string, as: "svg" | "png", width?: number): Promise<Blob> {
  return as === "svg" ? new Blob([svg], { type: "image/svg+xml" }) : await pngOf(await rasterize(svg, width));
}
