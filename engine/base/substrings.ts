/**
 * Finds many strings in one pass over a text, with rolling hashes (Rabin-Karp). Each string is filed under a short
 * window of it that few others are filed under, so a position has few candidates even if the strings are all alike.
 *
 * Only hashes are compared, which takes constant time. A collision adds a match, but never loses one.
 */

/** The start of a match, and the position after its end. */
export type Span = readonly [start: number, end: number];

interface Candidate {
  /** Where the window begins in the string. */
  readonly offset: number;
  readonly length: number;
  readonly hash: number;
  readonly power: number;
}

/** A string uses the first width that fits. A still shorter string is its own window. */
const WIDTHS = [16, 8];
const BASE = 0x9e3779b1;
const KEY_BITS = 22;

export class Substrings {
  readonly #known = new Set<string>();
  readonly #widths = new Set<number>();
  /** By the key of their window. */
  readonly #candidates = new Map<number, Candidate[]>();
  /** The number of candidates for each key, which is much faster to read than the map. */
  readonly #counts = new Uint8ClampedArray(2 ** KEY_BITS);

  add(sought: string): void {
    if (sought === "" || this.#known.has(sought)) return;
    this.#known.add(sought);
    const { length } = sought;
    const width = WIDTHS.find((one) => one <= length) ?? length;
    const [hashes, windowPower, power] = [prefixHashes(sought), powerOf(width), powerOf(length)];
    const keyAt = (start: number): number => keyOf(hashAt(hashes, start, width, windowPower));
    const countAt = (start: number): number => this.#counts[keyAt(start)] as number;
    let offset = 0;
    for (let start = 1; start + width <= length && countAt(offset) > 0; start += 1)
      if (countAt(start) < countAt(offset)) offset = start;
    this.#widths.add(width);
    const [key, candidate] = [keyAt(offset), { offset, length, hash: hashes[length] as number, power }];
    this.#counts[key] = countAt(offset) + 1;
    if (this.#candidates.has(key)) this.#candidates.get(key)?.push(candidate);
    else this.#candidates.set(key, [candidate]);
  }

  /** @returns spans that cover the matches which `accepts`, in any order */
  spansIn(text: string, accepts: (start: number, end: number) => boolean): Span[] {
    const spans: Span[] = [];
    const [hashes, counts] = [prefixHashes(text), this.#counts];
    for (const width of this.#widths) {
      const windowPower = powerOf(width);
      for (let at = 0; at + width <= text.length; at += 1) {
        const key = keyOf(hashAt(hashes, at, width, windowPower));
        if (counts[key] === 0) continue;
        for (const { offset, length, hash, power } of this.#candidates.get(key) as Candidate[]) {
          const start = at - offset;
          const isMatch = start >= 0 && start + length <= text.length && hashAt(hashes, start, length, power) === hash;
          if (isMatch && accepts(start, start + length)) append(spans, [start, start + length]);
        }
      }
    }
    return spans;
  }

  get isEmpty(): boolean {
    return this.#known.size === 0;
  }
}

/** Sorts the spans, and joins those that overlap. */
export function joined(spans: readonly Span[]): Span[] {
  const result: Span[] = [];
  for (const span of spans.toSorted((a, b) => a[0] - b[0])) append(result, span);
  return result;
}

/** Extends the last span instead, if the two overlap. */
function append(spans: Span[], span: Span): void {
  const last = spans.at(-1);
  if (last === undefined || span[0] >= last[1] || span[1] <= last[0]) spans.push(span);
  else spans[spans.length - 1] = [Math.min(last[0], span[0]), Math.max(last[1], span[1])];
}

/** The hash of each prefix, by its length. */
function prefixHashes(text: string): Int32Array {
  const hashes = new Int32Array(text.length + 1);
  for (let i = 0; i < text.length; i += 1)
    hashes[i + 1] = Math.imul((hashes[i] as number) + text.charCodeAt(i) + 1, BASE);
  return hashes;
}

/** @param power `powerOf(length)` */
function hashAt(hashes: Int32Array, start: number, length: number, power: number): number {
  return ((hashes[start + length] as number) - Math.imul(hashes[start] as number, power)) | 0;
}

function keyOf(hash: number): number {
  return hash >>> (32 - KEY_BITS);
}

function powerOf(exponent: number): number {
  let power = 1;
  for (let i = 0; i < exponent; i += 1) power = Math.imul(power, BASE);
  return power;
}
