/** The frame of every exported image: title, caption and the Lockstep name. */
import { type Rect, path, type Shapes, stroke } from "../../../shared/draw/svg.ts";
import { type DrawStyle, svgDocument } from "./style.ts";
import { text, twoLines } from "./text.ts";

export interface ImageFrame {
  readonly width: number;
  readonly height: number;
  readonly inside: Rect;
  readonly isNarrow: boolean;
}

/** The aspect ratio of a link preview, 1200 × 630. */
export const WIDE: ImageFrame = {
  width: 800,
  height: 420,
  inside: { x: 24, y: 62, width: 752, height: 308 },
  isNarrow: false,
};
export const NARROW: ImageFrame = {
  width: 340,
  height: 440,
  inside: { x: 14, y: 68, width: 312, height: 314 },
  isNarrow: true,
};

export interface FrameText {
  readonly title: string;
  readonly caption: string;
  readonly time?: string;
}

export function drawFrame(
  style: DrawStyle,
  { width, height, inside, isNarrow }: ImageFrame,
  { title, caption, time }: FrameText,
  shapes: Shapes,
): string {
  const rule = inside.y + inside.height + 9;
  const foot = (rule + height) / 2;
  const heading = { fill: style.ink, bold: true, room: inside.width };
  const sign = time === undefined ? "Lockstep" : `${time} · Lockstep`;
  return svgDocument(style, width, height, `${title} — ${caption}`, [
    isNarrow
      ? twoLines(title, inside.x, 35, { ...heading, size: 19 })
      : text(title, inside.x, 33, { ...heading, size: 25 }),
    shapes,
    path(`M0 ${rule}H${width}`, stroke(style.line, 1)),
    twoLines(caption, inside.x, foot, {
      size: isNarrow ? 13 : 15,
      fill: style.ink,
      room: inside.width - (isNarrow ? 0 : 150),
    }),
    !isNarrow && text(sign, width - inside.x, foot, { size: 13, fill: style["ink-2"], anchor: "end" }),
  ]);
}
