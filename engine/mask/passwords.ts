/** Passwords in text that a user wrote, and their masks. */
import { joined, Substrings } from "../base/substrings.ts";
import { SUPPLIED_PASSWORD } from "../systems/etcd/core/shell/printed.ts";

/** A mask is one word for a shell, a URL and a string literal, so that a reader can log in with it. */
const MASK = /^masked-\d+$/;
const MASKS = /masked-(\d{1,9})/g;
/** A short secret or a plain word, such as `root` or `postgres`, is likely to mean something else too. */
const COMMON = /^(?:.{0,7}|[a-z]{0,10})$/is;

const BEGINNING_MIN = 4;

/** The password of a URL ends at the last `@` before the next URL. */
export const URL_PASSWORD = /:\/\/[^\s:/"'`]{0,200}:((?:(?!:\/\/)\S){1,300})@(?!sha256:)/dg;

export const isMask = (text: string): boolean => MASK.test(text);

export const isSecret = (text: string): boolean => text.trim() !== "" && text !== SUPPLIED_PASSWORD && !isMask(text);

/** Such a secret is replaced wherever it stands, and any other only where it is used as a password. */
export const isDistinctive = (secret: string): boolean => !COMMON.test(secret);

/** Gives equal passwords equal masks. A mask tells nothing of its password, not even the length. */
export class PasswordMasks {
  readonly bySecret = new Map<string, string>();
  #last = 0;

  /** @param text the text to mask, which keeps the masks that it already has */
  constructor(text: string) {
    for (const [, number] of text.matchAll(MASKS)) this.#last = Math.max(this.#last, Number(number));
  }

  of(password: string): string {
    if (!isSecret(password)) return password;
    if (!this.bySecret.has(password)) this.bySecret.set(password, `masked-${(this.#last += 1)}`);
    return this.bySecret.get(password) as string;
  }

  /** Replaces the known passwords in prose: a distinctive one anywhere, and any other after `NAME:`, `=` or `password`. */
  hideIn(text: string): string {
    // One password may contain another.
    const longestFirst = [...this.bySecret].sort(([a], [b]) => b.length - a.length);
    return longestFirst.reduce((result, [secret, mask]) => {
      const whole = isDistinctive(secret)
        ? result.replaceAll(secret, mask)
        : result.replaceAll(new RegExp(`(?<=\\S[:=]|[Pp]assword )${escaped(secret)}(?![\\w/-])`, "g"), mask);
      return withoutBeginnings(whole, secret, mask);
    }, text);
  }
}

const escaped = (text: string): string => text.replaceAll(/[$()*+.?[\\\]^{|}]/g, "\\$&");

/** A caption cuts a long command or value short with `…`, which may leave the beginning of a secret. */
export function withoutBeginnings(text: string, secret: string, mask: string): string {
  const [last = "", ...cut] = text.split("…").reverse();
  const hide = (part: string): string => {
    for (let length = Math.min(secret.length, part.length); length >= BEGINNING_MIN; length -= 1)
      if (part.endsWith(secret.slice(0, length))) return part.slice(0, -length) + mask.slice(0, Math.max(length, 9));
    return part;
  };
  return [last, ...cut.map(hide)].reverse().join("…");
}

/** The position of one character. It is longer than one where an escape stands for the character. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

/** A text under replacement. Positions stay those of the original, and the first replacement of a character wins. */
export class MaskedText {
  readonly #text: string;
  readonly #replaced = new Map<number, string>();

  constructor(text: string) {
    this.#text = text;
  }

  /** Puts `mask` in the place of the first span, and removes the others. What is between them, such as quotes, stays. */
  replace(spans: readonly Span[], mask: string): void {
    const [first] = spans;
    const positions = spans.flatMap(({ from, to }) => Array.from({ length: to - from }, (_, i) => from + i));
    if (first === undefined || positions.some((at) => this.#replaced.has(at))) return;
    for (const at of positions) this.#replaced.set(at, at === first.from ? mask : "");
  }

  slice(from: number, to: number): string {
    let result = "";
    for (let at = from; at < to; at += 1) result += this.#replaced.get(at) ?? this.#text.charAt(at);
    return result;
  }
}

/** @returns a function that finds these secrets in a text, except the ones that are not distinctive */
export function finderOf(secrets: Iterable<string>): (text: string) => (readonly [from: number, to: number])[] {
  const sought = [...secrets].filter(isDistinctive);
  if (sought.length === 0) return () => [];
  const substrings = new Substrings();
  for (const secret of sought) substrings.add(secret);
  // A secret of plain words, such as `app-secret`, may be a part of a longer name by chance.
  const isAlone = (text: string, from: number, to: number): boolean =>
    /[^a-z_-]/.test(text.slice(from, to)) || !/[\w-]/.test(text.charAt(from - 1) + text.charAt(to));
  return (text) => joined(substrings.spansIn(text, (from, to) => isAlone(text, from, to)));
}
