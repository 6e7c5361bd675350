/** Chooses the wording and the size of a text for its box. Sizes are in pixels at a root font of 16 px. */
import { clamp } from "./geometry.ts";

/** The same fact in several lengths, longest first. */
export type Wordings = readonly string[];

export interface Type {
  readonly size: number;
  readonly isBold?: boolean;
}

export const SIZE_MIN = 13;
const SIZE_MEASURED = 100;
const WIDTHS_KEPT = 2_000;
/** Hinting makes small text a little wider than its share of large text. */
const MARGIN = 1.03;

const widths = new Map<string, number>();
let ruler: { readonly context: OffscreenCanvasRenderingContext2D | null; readonly family: string } | undefined;

/** A canvas measures the page's font without causing a layout. */
export function widthOf(text: string, { size, isBold = false }: Type): number {
  // The page's digits all have one width.
  const sample = text.replaceAll(/\d/g, "0");
  const key = `${isBold} ${sample}`;
  let width = widths.get(key);
  if (width === undefined) {
    ruler ??= {
      context: new OffscreenCanvas(1, 1).getContext("2d"),
      family: getComputedStyle(document.body).fontFamily,
    };
    const { context, family } = ruler;
    if (context !== null) context.font = `${isBold ? 700 : 500} ${SIZE_MEASURED}px ${family}`;
    width = context?.measureText(sample).width ?? sample.length * SIZE_MEASURED;
    if (widths.size >= WIDTHS_KEPT) widths.clear();
    widths.set(key, width);
  }
  return (MARGIN * width * size) / SIZE_MEASURED;
}

/** The first wording that fits, or else the last. */
export function fit(wordings: Wordings, type: Type, room: number): string {
  return wordings.find((text) => widthOf(text, type) <= room) ?? wordings.at(-1) ?? "";
}

/** The largest size, up to the type's own, at which the text fits. */
export function sized(text: string, type: Type, room: number, least = SIZE_MIN): number {
  return clamp(Math.floor((type.size * room) / (widthOf(text, type) || 1)), least, type.size);
}
