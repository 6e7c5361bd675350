/** What stands around every picture: its title, one sentence, and our name. */
import { type Box, path, type Shapes, stroke } from "../../../shared/draw/svg.ts";
import { type Pen, sheet } from "./pen.ts";
import { text, twoLines } from "./text.ts";

export interface Frame {
  readonly width: number;
  readonly height: number;
  readonly inside: Box;
  readonly isNarrow: boolean;
}

/** The shape of a preview in a chat, 1200 × 630. */
export const WIDE: Frame = {
  width: 800,
  height: 420,
  inside: { x: 24, y: 62, width: 752, height: 308 },
  isNarrow: false,
};
export const NARROW: Frame = {
  width: 340,
  height: 440,
  inside: { x: 14, y: 68, width: 312, height: 314 },
  isNarrow: true,
};

export interface Lettering {
  readonly title: string;
  readonly caption: string;
  readonly time?: string;
}

export function framed(
  pen: Pen,
  { width, height, inside, isNarrow }: Frame,
  { title, caption, time }: Lettering,
  shapes: Shapes,
): string {
  const rule = inside.y + inside.height + 9;
  const foot = (rule + height) / 2;
  const heading = { fill: pen.ink, bold: true, room: inside.width };
  const sign = time === undefined ? "Lockstep" : `${time} · Lockstep`;
  return sheet(pen, width, height, `${title} — ${caption}`, [
    isNarrow
      ? twoLines(title, inside.x, 35, { ...heading, size: 19 })
      : text(title, inside.x, 33, { ...heading, size: 25 }),
    shapes,
    path(`M0 ${rule}H${width}`, stroke(pen.line, 1)),
    twoLines(caption, inside.x, foot, {
      size: isNarrow ? 13 : 15,
      fill: pen.ink,
      room: inside.width - (isNarrow ? 0 : 150),
    }),
    !isNarrow && text(sign, width - inside.x, foot, { size: 13, fill: pen["ink-2"], anchor: "end" }),
  ]);
}
