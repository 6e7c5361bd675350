/** Phrases of a faults file. A form is its own documentation: words in capitals stand for what is filled in. */
import { HOUR, type Micros, MS, SECOND } from "../../base/units.ts";

export class FaultProblem extends Error {
  override readonly name = "FaultProblem";
}

export type Phrases<Meaning> = Readonly<Record<string, (...filled: string[]) => Meaning>>;

export const TIME = String.raw`\d+(?:\.\d+)? ?(?:ms|s|min)`;
const WORD = String.raw`"[^"]*"|[^\s"]+`;
const BLANKS: Readonly<Record<string, string>> = {
  TIME,
  N: String.raw`\d+`,
  KEY: WORD,
  VALUE: WORD,
  LOCK: WORD,
  NAME: WORD,
};
const UNITS: Readonly<Record<string, Micros>> = { ms: MS, s: SECOND, min: 60 * SECOND };

/** @param kind what the phrases are called, for whoever wrote none of them */
export function meaningOf<Meaning>(text: string, phrases: Phrases<Meaning>, kind: string): Meaning {
  for (const [form, mean] of Object.entries(phrases)) {
    const pattern = form.replace(/[A-Z]+/g, (blank) => `(${BLANKS[blank] ?? ".+"})`);
    const found = new RegExp(`^${pattern}$`, "i").exec(text);
    if (found !== null) return mean(...found.slice(1).map((filled) => filled.replace(/^"(.*)"$/, "$1")));
  }
  throw new FaultProblem(`"${text}" is no ${kind}. There are: ${Object.keys(phrases).join("; ")}.`);
}

export function timeOf(text: string, least: Micros = 0, most: Micros = 24 * HOUR): Micros {
  const time = Math.round(Number.parseFloat(text) * (UNITS[text.replace(/[\d. ]/g, "").toLowerCase()] ?? Number.NaN));
  if (time >= least && time <= most) return time;
  throw new FaultProblem(`${text} is not between ${least / MS}ms and ${most / SECOND}s.`);
}

/** At each separator that is not within quotes. */
export function splitAt(separator: string, text: string): string[] {
  return text.split(new RegExp(`(?<=^[^"]*(?:"[^"]*"[^"]*)*)${separator}`, "i")).map((part) => part.trim());
}
