/** Rasterises SVG in the browser. */
import { present } from "../../../engine/index.ts";
import { dataUrlOf, type Rect } from "../../shared/draw/svg.ts";

/** An image cannot use the page's fonts, so Inter goes inside it. @param url a `data:` URL */
export function withFont(svg: string, url: string): string {
  const face = `@font-face{font-family:Inter;font-weight:400 700;font-display:swap;src:url(${url})}`;
  return svg.replace(/<svg[^>]*>/, (start) => `${start}<style>${face}</style>`);
}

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
