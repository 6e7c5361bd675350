/** The frame of every exported image: title, caption and the Lockstep name. */
import { type Rect, path, type Shapes, stroke } from "../../shared/draw/svg.ts";
import { type DrawStyle, svgDocument } from "./style.ts";
import { text, type TextStyle, twoLines, widthOf, wrap } from "./text.ts";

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
  /** With this, the caption is a heading. See `frameFor`. */
  readonly detail?: string | undefined;
  /** An author's caption may be of any length, so it wraps. */
  readonly isAuthored?: boolean;
  /** The run has left the caption's moment, so the caption is grey. */
  readonly isPassed?: boolean;
  readonly time?: string;
}

type Caption = Pick<FrameText, "caption" | "detail" | "isAuthored">;

const SIGN_WIDTH = 150;
const LINE_HEIGHT = 1.25;
const PADDING = 3;
/** A video's height must be even at every width that is exported. */
const HEIGHT_STEP = 10;

const ruleOf = ({ inside }: ImageFrame): number => inside.y + inside.height + 9;

/** The frame, made tall enough for each of these captions. All frames of an animation must have one size. */
export function frameFor(style: DrawStyle, frame: ImageFrame, captions: readonly Caption[]): ImageFrame {
  const needed = Math.max(0, ...captions.map((caption) => heightOf(captionLines(style, frame, caption))));
  const extra = Math.max(0, ruleOf(frame) + needed - frame.height);
  return { ...frame, height: frame.height + HEIGHT_STEP * Math.ceil(extra / HEIGHT_STEP) };
}

/** The frame, made tall enough for a drawing of that height. */
export function withInsideHeight(frame: ImageFrame, height: number): ImageFrame {
  const extra = HEIGHT_STEP * Math.ceil(Math.max(0, height - frame.inside.height) / HEIGHT_STEP);
  return { ...frame, height: frame.height + extra, inside: { ...frame.inside, height: frame.inside.height + extra } };
}

/** Empty for a plain caption. */
function captionLines(style: DrawStyle, { inside, isNarrow }: ImageFrame, { caption, detail, isAuthored }: Caption) {
  if (detail === undefined) return [];
  const besideSign = inside.width - (isNarrow ? 0 : SIGN_WIDTH);
  const linesOf = (content: string, type: TextStyle & { readonly room: number }) =>
    // A generated headline shrinks instead of wrapping, because it changes during an animation.
    (isAuthored ? wrap(content, type) : content === "" ? [] : [content]).map((line) => ({ line, type }));
  return [
    ...linesOf(caption, { size: 15, fill: style.ink, bold: true, room: besideSign }),
    ...linesOf(detail, {
      size: isAuthored ? 14 : 12,
      fill: style["ink-2"],
      room: caption === "" ? besideSign : inside.width,
    }),
  ];
}

function heightOf(lines: ReturnType<typeof captionLines>): number {
  return lines.reduce((sum, { type }) => sum + type.size * LINE_HEIGHT, (lines.length > 2 ? 5 : 2) * PADDING);
}

export function drawFrame(style: DrawStyle, frame: ImageFrame, frameText: FrameText, shapes: Shapes): string {
  const { width, height, inside, isNarrow } = frame;
  const { title, caption, time } = frameText;
  const rule = ruleOf(frame);
  const lines = captionLines(style, frame, frameText);
  const middleOf = (i: number): number =>
    lines
      .slice(0, i + 1)
      .reduce(
        (y, { type }, n) => y + type.size * LINE_HEIGHT * (n === i ? 0.5 : 1),
        rule + (lines.length > 2 ? 2 : 1) * PADDING,
      );
  const foot = lines.length > 0 ? middleOf(0) : rule + (isNarrow ? 24.5 : 20.5);
  const sign = time === undefined ? "Lockstep" : `${time} · Lockstep`;
  const faded = frameText.isPassed && { fill: style["ink-3"] };
  const plain = { size: isNarrow ? 13 : 15, fill: style.ink, room: inside.width - (isNarrow ? 0 : SIGN_WIDTH) };
  return svgDocument(style, width, height, caption === "" ? title : `${title} — ${caption}`, [
    drawTitle(style, frame, title),
    shapes,
    path(`M0 ${rule}H${width}`, stroke(style.line, 1)),
    lines.length > 0
      ? lines.map(({ line, type }, i) => text(line, inside.x, middleOf(i), { ...type, ...faded }))
      : twoLines(caption, inside.x, foot, { ...plain, ...faded }),
    !isNarrow && text(sign, width - inside.x, foot, { size: 13, fill: style["ink-2"], anchor: "end" }),
  ]);
}

/** A title that is too long for the usual lines is set smaller, in more lines. */
function drawTitle(style: DrawStyle, { inside, isNarrow }: ImageFrame, title: string): Shapes {
  const type = { fill: style.ink, bold: true, room: inside.width };
  const lengthAt = (size: number): number => widthOf(title, { ...type, size }) / inside.width;
  if (isNarrow && lengthAt(12) < 1.7) return twoLines(title, inside.x, 35, { ...type, size: 19 });
  if (!isNarrow && lengthAt(17.5) <= 1) return text(title, inside.x, 33, { ...type, size: 25 });
  const fits = (size: number): boolean => wrap(title, { ...type, size }).length * size * 1.15 <= inside.y - 8;
  const size = [18, 16, 14, 12, 11].find(fits) ?? 10;
  return wrap(title, { ...type, size }).map((line, i, { length }) =>
    text(line, inside.x, inside.y / 2 + (i - (length - 1) / 2) * size * 1.15, { ...type, size }),
  );
}
