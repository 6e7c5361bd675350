/** Rasterises SVG in the browser. */
import { present } from "../../../engine/index.ts";

/** The Content-Security-Policy allows `data:` images, but not `blob:`. */
export const dataUrlOf = (svg: string): string => `data:image/svg+xml,${encodeURIComponent(svg)}`;

/** @param width in pixels. Default: twice the SVG's width. */
export async function rasterize(svg: string, width?: number): Promise<CanvasRenderingContext2D> {
  const image = Object.assign(new Image(), { src: dataUrlOf(svg) });
  await image.decode();
  const canvas = document.createElement("canvas");
  canvas.width = width ?? 2 * image.width;
  canvas.height = Math.round((canvas.width * image.height) / image.width);
  const context = present(canvas.getContext("2d", { willReadFrequently: true }), "a canvas");
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
  return context;
}

export async function imageBlob(svg: string, as: "svg" | "png", width?: number): Promise<Blob> {
  if (as === "svg") return new Blob([svg], { type: "image/svg+xml" });
  const { canvas } = await rasterize(svg, width);
  return present(await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve)), "a PNG");
}
