/** The small parts that the narrator's sentences about incidents are made of. */
import { type Micros, MS, SECOND } from "../../base/units.ts";
import type { Localized } from "../story.ts";

/** Chooses between an English verb's present and past. */
export type Tense = (present: string, past: string) => string;

export const PRESENT: Tense = (present) => present;
export const PAST: Tense = (_, past) => past;

export const be = (tense: Tense, count: number): string => (count === 1 ? tense("is", "was") : tense("are", "were"));

export function listed(ids: readonly string[]): Localized {
  const [most, last = ""] = [ids.slice(0, -1), ids.at(-1)];
  const comma = most.length > 1 ? "," : "";
  return most.length === 0 ? [last, last] : [`${most.join(", ")}${comma} and ${last}`, `${most.join("、")} 和 ${last}`];
}

/** To a tenth of a second, or below a second to a millisecond. */
export function roughTime(time: Micros): Localized {
  const ms = Math.max(1, Math.round(time / MS));
  const seconds = Number((time / SECOND).toFixed(1));
  return ms < 1_000 ? [`${ms}\u00a0ms`, `${ms}\u00a0ms`] : [`${seconds}\u00a0s`, `${seconds}\u00a0秒`];
}

export const siteLost = (site: string, tense: Tense): Localized => [
  `${site} ${be(tense, 1)} lost`,
  `${site} ${tense("已", "曾")}断电`,
];

export const sentence = ([en, zh]: Localized): Localized => [`${en}.`, `${zh}。`];
