import type { Rect } from "../../shared/draw/svg.ts";

type Size = Pick<Rect, "width" | "height">;
type Viewport = Pick<Window, "scrollX" | "scrollY" | "innerWidth" | "innerHeight">;

/**
 * A screenshot's rectangle on the page, and the size of a copy of the page that contains it.
 *
 * @param area in the window's coordinates
 */
export function cropOf(area: Rect, { scrollX, scrollY, innerWidth, innerHeight }: Viewport) {
  const size = { width: Math.ceil(area.width), height: Math.ceil(area.height) };
  const crop = { x: area.x + scrollX, y: area.y + scrollY, ...size };
  const page = { width: innerWidth, height: Math.max(innerHeight, Math.ceil(crop.y + area.height)) };
  return { crop, page };
}

/** The largest centred rectangle of a frame's shape. Nothing of the frame is cropped. */
export function fittedInto(slide: Size, frame: Size): Rect {
  const scale = Math.min(slide.width / frame.width, slide.height / frame.height);
  const width = frame.width * scale;
  const height = frame.height * scale;
  return { x: (slide.width - width) / 2, y: (slide.height - height) / 2, width, height };
}
