/**
 * Lints a lock story for mistakes that would make its test vacuous: a time in the wrong unit, an unknown process, or a
 * step after the end. Each mistake is reported as one line for the story's author.
 */
import { type Micros, MS, SECOND } from "../base/units.ts";
import type { ProcessId } from "../bus/command.ts";
import { clientIds, type LabConfig, programOf, RESOURCE } from "./config.ts";
import { formatValue } from "./time-limits.ts";
import type { Expectation } from "./expectation.ts";
import type { LabCase, StoryStep, When } from "./case.ts";
import { programNamed } from "./systems.ts";
import { serverSpecs } from "./processes.ts";

const TIMES = ["ttl", "work", "beatFirst", "beatEvery", "retry", "limit"] as const;
/** One day, in seconds. */
const STORY_SECONDS_MAX = 86_400;

interface Mistakes {
  /** Mistakes that do not prevent the story from running. */
  readonly wrong: readonly string[];
  /** A mistake that does: the run would wait forever, or for years. */
  readonly never?: string | undefined;
}

export function checkCase({ lab, steps, endsAt, expect }: LabCase): Mistakes {
  if (!(endsAt > 0 && endsAt <= STORY_SECONDS_MAX))
    return { wrong: [], never: `endsAt is ${endsAt} s, and may be up to ${STORY_SECONDS_MAX} s` };
  const known = new Set<ProcessId>([...clientIds(lab), ...serverSpecs(lab).map(({ id }) => id), RESOURCE]);
  const wrong = [
    ...checkTimes(lab, endsAt),
    ...steps.flatMap((step) => checkStep(step, endsAt)),
    ...expect.flatMap((one) => checkExpectation(one, known, endsAt)),
  ];
  return { wrong, never: steps.flatMap(({ when }) => unreachableTrigger(when, lab) ?? [])[0] };
}

function unreachableTrigger(when: When, lab: LabConfig): string | null {
  if ("at" in when) return null;
  const client = clientIds(lab).indexOf(when.client);
  if (client < 0) return `there is no client ${when.client}`;
  const isStep = Object.hasOwn(programNamed(programOf(lab, client)).steps, when.step);
  return isStep ? null : `the program of ${when.client} has no step ${when.step}`;
}

/** Parameters are in microseconds, so a value below 1 ms is taken to be a unit mistake. */
function checkTimes({ params, clients }: LabConfig, endsAt: number): readonly string[] {
  const all = [["", params] as const, ...clients.map((client, i) => [`c${i + 1}: `, client.params ?? {}] as const)];
  const small = all.flatMap(([whose, given]) =>
    TIMES.flatMap((name) => tooSmall(`${whose}${name}`, given[name] ?? 0)).concat(
      (given.writes ?? []).flatMap((write) => tooSmall(`${whose}writes`, write)),
    ),
  );
  const late = clients.flatMap(({ startAt }, i) => [
    ...tooSmall(`c${i + 1}: startAt`, startAt),
    ...(startAt < endsAt * SECOND
      ? []
      : [`c${i + 1} starts at ${formatValue(startAt, "µs")}, and the story ends at ${endsAt} s`]),
  ]);
  return [...small, ...late];
}

function tooSmall(name: string, given: Micros): readonly string[] {
  if (given <= 0 || given >= MS) return [];
  return [`${name} is ${given} µs: ${given} s would be seconds(${given})`];
}

function checkStep({ when, action }: StoryStep, endsAt: number): readonly string[] {
  const start = "at" in when ? when.at : when.from;
  const found: string[] = [];
  if (start > endsAt) found.push(`a step at ${start} s comes after the end, at ${endsAt} s`);
  if (action.do === "delay" && action.until <= start)
    found.push(`at ${start} s a message is to be delayed until ${action.until} s, which is past`);
  return found;
}

function checkExpectation(one: Expectation, known: ReadonlySet<ProcessId>, endsAt: number): readonly string[] {
  const quoted = JSON.stringify(one);
  const { client, clients, process, not, at, until } = one as {
    readonly client?: ProcessId | null;
    readonly clients?: readonly (ProcessId | null)[];
    readonly process?: ProcessId;
    readonly not?: ProcessId;
    readonly at?: number;
    readonly until?: number;
  };
  const named = [client, process, not, ...(clients ?? [])].filter((id) => id !== undefined && id !== null);
  const late = [at, until].find((when) => when !== undefined && when > endsAt);
  return [
    ...named.filter((id) => !known.has(id)).map((id) => `${quoted}: there is no ${id}`),
    ...(late === undefined ? [] : [`${quoted}: ${late} s comes after the end, at ${endsAt} s`]),
  ];
}
