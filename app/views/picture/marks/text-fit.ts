/** Chooses the wording, the size and the lines of a text for its room. Sizes are in pixels at a root font of 16 px. */
import { clamp } from "./geometry.ts";

/** The same fact in several lengths, longest first. */
export type Wordings = readonly string[];

export interface Font {
  /** Default: 400. */
  readonly weight?: 400 | 500 | 600 | 650 | 700;
  readonly isMono?: boolean;
}

export interface Type extends Font {
  readonly size: number;
}

/** @returns the text's width in ems */
export type Measure = (text: string, font: Font) => number;

export const SIZE_MIN = 13;
const WIDTHS_KEPT = 2_000;
/** Hinting makes small text a little wider than its share of large text. */
const MARGIN = 1.03;
/** No room is this many characters wide, and a value may have a million. */
const LENGTH_MAX = 400;
/** A line may end after a space or a Chinese character, but not before a stop. */
const WORDS = /[\u2E80-\u{10FFFF}][，。：；？！、）”]* *|[^ \u2E80-\u{10FFFF}]+[，。：；？！、）]* *| +/gu;

/** Measures text in one font. It remembers widths, so a new font needs a new ruler. */
export class Ruler {
  readonly #measure: Measure;
  readonly #ems = new Map<string, number>();

  constructor(measure: Measure) {
    this.#measure = measure;
  }

  widthOf(text: string, type: Type): number {
    // The page's digits all have one width.
    const sample = text.slice(0, LENGTH_MAX).replaceAll(/\d/g, "0");
    const key = `${type.weight} ${type.isMono} ${sample}`;
    let ems = this.#ems.get(key);
    if (ems === undefined) {
      if (this.#ems.size >= WIDTHS_KEPT) this.#ems.clear();
      ems = this.#measure(sample, type);
      this.#ems.set(key, ems);
    }
    return ems * type.size;
  }

  /** The room in which the text is sure to fit. */
  roomFor(text: string, type: Type): number {
    return MARGIN * this.widthOf(text, type);
  }

  /** The first wording that fits, or else the last. */
  fit(wordings: Wordings, type: Type, room: number): string {
    return wordings.find((text) => this.roomFor(text, type) <= room) ?? wordings.at(-1) ?? "";
  }

  /** The type at the largest size, up to its own, at which the text fits. */
  shrink(text: string, type: Type, room: number): Type {
    const size = Math.floor((type.size * room) / (this.roomFor(text, type) || 1));
    return { ...type, size: clamp(size, SIZE_MIN, type.size) };
  }

  /**
   * The text, or as much of it as fits with an ellipsis.
   * @param keepsEnd the ellipsis stands in the middle
   */
  abridge(text: string, type: Type, room: number, keepsEnd = false): string {
    if (this.widthOf(text, type) <= room) return text;
    const signs = Array.from(text.slice(0, LENGTH_MAX));
    const last = Array.from(text.slice(-LENGTH_MAX));
    const shortened = (count: number): string => {
      const after = keepsEnd ? Math.ceil(count / 2) : 0;
      return [...signs.slice(0, count - after), "…", ...last.slice(last.length - after)].join("");
    };
    let count = Math.floor((signs.length * Math.max(0, room)) / this.widthOf(text, type));
    while (count > 0 && this.widthOf(shortened(count), type) > room) count -= 1;
    return shortened(count);
  }

  /** Breaks a text into lines. A word that is too long for a line is broken anywhere. */
  wrap(text: string, type: Type, room: number): string[] {
    const fits = (line: string): boolean => this.widthOf(line.trimEnd(), type) <= room;
    if (fits(text)) return [text];
    const lines: string[] = [];
    for (const piece of (text.match(WORDS) ?? []).flatMap((word) => (fits(word) ? word : Array.from(word)))) {
      const last = lines.at(-1);
      if (last !== undefined && fits(last + piece)) lines[lines.length - 1] = last + piece;
      else lines.push(piece);
    }
    return lines;
  }
}
