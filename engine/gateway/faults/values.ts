/** The rules of a fault line that read one value: a duration, a percentage, a member's id or a name. */
import { HOUR, type Micros, MS, SECOND } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { ParserInput, ParseMatch, GrammarRule } from "./parser.ts";
import { FaultProblem } from "./problem.ts";

const NUMBER = String.raw`(?:\d+(?:\.\d+)?|\.\d+)`;
const NUMBER_WORDS = ["zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten"];
const UNITS = new Map(
  Object.entries({
    "ms msec msecs millis millisecond milliseconds": MS,
    "s sec secs second seconds": SECOND,
    "m min mins minute minutes": 60 * SECOND,
    "h hr hrs hour hours": HOUR,
  }).flatMap(([names, unit]) => names.split(" ").map((name) => [name, unit] as const)),
);
export const TIME_MAX = 24 * HOUR;

function numberIn(word: string): number | null {
  if (new RegExp(`^${NUMBER}$`).test(word)) return Number(word);
  if (word === "a" || word === "an") return 1;
  return NUMBER_WORDS.includes(word) ? NUMBER_WORDS.indexOf(word) : null;
}

/** "1.5s", "1m30s", "5 seconds", "a minute" or "1 min 30 s". */
export function* parseTime(input: ParserInput, at: number): Generator<ParseMatch<Micros>> {
  const [first, next] = timePart(input, at) ?? [];
  if (first === undefined || next === undefined) return;
  const [second, end] = input.tokens[next]?.word?.match(/^\d/) ? (timePart(input, next) ?? []) : [];
  if (second !== undefined && end !== undefined && second < first) yield [requireDurationInRange(first + second), end];
  yield [requireDurationInRange(first), next];
}

function timePart(input: ParserInput, at: number): ParseMatch<Micros> | null {
  const word = input.tokens[at]?.word ?? "";
  const count = numberIn(word);
  if (count !== null) {
    const unit = input.accepts(at + 1, [...UNITS.keys()]) ? UNITS.get(input.tokens[at + 1]?.word ?? "") : undefined;
    if (unit !== undefined) return [Math.round(count * unit), at + 2];
    return count === 0 ? [0, at + 1] : null;
  }
  const parts = [...word.matchAll(new RegExp(`(${NUMBER})([a-z]+)`, "gy"))];
  if (word === "" || parts.map(([part]) => part).join("") !== word) return null;
  const sum = parts.reduce(
    (total, [, number, unit = ""]) => total + Number(number) * (UNITS.get(unit) ?? Number.NaN),
    0,
  );
  return Number.isNaN(sum) ? null : [Math.round(sum), at + 1];
}

export function requireDurationInRange(duration: Micros, min: Micros = 0, max: Micros = TIME_MAX): Micros {
  if (duration >= min && duration <= max) return duration;
  throw new FaultProblem(`${timeText(duration)} is not between ${timeText(min)} and ${timeText(max)}.`);
}

function timeText(duration: Micros): string {
  return duration < SECOND ? `${duration / MS}ms` : `${duration / SECOND}s`;
}

export function* parsePercent(input: ParserInput, at: number): Generator<ParseMatch<number>> {
  const word = input.tokens[at]?.word ?? "";
  const value = numberIn(word.replace(/%$/, ""));
  if (value === null || !(word.endsWith("%") || input.accepts(at + 1, ["%", "percent"]))) return;
  if (value > 100) throw new FaultProblem(`${value}% is more than 100%.`);
  yield [value, word.endsWith("%") ? at + 1 : at + 2];
}

/** "n2", "node2", "node 2" or "member n2". */
export function memberId(members: number): GrammarRule<ProcessId> {
  return function* (input, at) {
    const hasNoun = input.accepts(at, ["member", "node", "server"]);
    const from = hasNoun ? at + 1 : at;
    const pattern = hasNoun ? /^n?(\d+)$/ : /^(?:n|node-?|member-?)(\d+)$/;
    const number = Number(pattern.exec(input.tokens[from]?.word ?? "")?.[1]);
    if (Number.isNaN(number)) return;
    if (number < 1 || number > members)
      throw new FaultProblem(
        `There is no n${number}: ${members === 1 ? "the only member is n1" : `the members are n1 to n${members}`}.`,
      );
    yield [`n${number}` as ProcessId, from + 1];
  };
}

/** A key, a value, a lock or a client. */
export function* parseName({ tokens }: ParserInput, at: number): Generator<ParseMatch<string>> {
  const token = tokens[at];
  if (token !== undefined && token.word !== ",") yield [token.text, at + 1];
}
