/** From SVG to pixels, in a browser. */
import { present } from "../../../engine/index.ts";

/** The page's policy allows pictures from `data:`, and none from a blob. */
export const addressOf = (svg: string): string => `data:image/svg+xml,${encodeURIComponent(svg)}`;

/** @param width in pixels; twice its own when left out */
export async function painted(svg: string, width?: number): Promise<CanvasRenderingContext2D> {
  const image = Object.assign(new Image(), { src: addressOf(svg) });
  await image.decode();
  const canvas = document.createElement("canvas");
  canvas.width = width ?? 2 * image.width;
  canvas.height = Math.round((canvas.width * image.height) / image.width);
  const context = present(canvas.getContext("2d", { willReadFrequently: true }), "a canvas");
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
  return context;
}

export async function stillOf(svg: string, as: "svg" | "png", width?: number): Promise<Blob> {
  if (as === "svg") return new Blob([svg], { type: "image/svg+xml" });
  const { canvas } = await painted(svg, width);
  return present(await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve)), "a PNG");
}
