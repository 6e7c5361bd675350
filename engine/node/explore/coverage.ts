/** What a search exercised, and what it could not. A search that finds nothing is worth only this much. */
import { count } from "../log.ts";
import { type PlannedRun, type CleanRun, contendedTakes } from "./planned-runs.ts";
import type { Kind } from "./priority.ts";
import type { Findings } from "./results.ts";

const NAMES: Readonly<Record<Kind | "pause-between-calls", readonly [one: string, many: string]>> = {
  pause: ["pause at a call", "pauses at a call"],
  "pause-between-calls": ["pause between calls", "pauses between calls"],
  "delayed-request": ["delayed request", "delayed requests"],
  "delayed-reply": ["delayed reply", "delayed replies"],
  "isolated-connection": ["isolated connection", "isolated connections"],
  "isolated-lease": ["isolated lease", "isolated leases"],
  "lost-reply": ["dropped reply", "dropped replies"],
  "leader-crash": ["leader crash", "leader crashes"],
  crash: ["killed client", "killed clients"],
  "lease-expiry": ["early expiry", "early expiries"],
};
const LISTED_MAX = 5;

export interface Coverage {
  /** The number of faults that were injected and passed, by kind. */
  readonly passed: Partial<Record<keyof typeof NAMES, number>>;
  /** The recognised locks that clients competed for, or else all. */
  readonly locks: readonly string[];
  /** The processes and workers that took them. */
  readonly holders: readonly string[];
  readonly competed: boolean;
  readonly notTested: readonly string[];
}

const nameOf = ({ kind, afterMs }: PlannedRun): keyof typeof NAMES =>
  kind === "pause" && afterMs !== undefined ? "pause-between-calls" : kind;

export function coverageOf({ clean, results, hasCompeted }: Findings): Coverage | null {
  if (clean === null) return null;
  const passed: Coverage["passed"] = {};
  for (const { planned, status } of results)
    if (status === "passed") passed[nameOf(planned)] = (passed[nameOf(planned)] ?? 0) + 1;
  const takes = clean.locks.length === 0 ? [] : contendedTakes(clean);
  return {
    passed,
    locks: [...new Set(takes.map(({ lock }) => lock))],
    holders: [...new Set(takes.map(({ worker }) => worker))],
    competed: hasCompeted,
    notTested: untestable(clean),
  };
}

export function untestable({ workers }: CleanRun): string[] {
  return Array.from(
    workers.keys(),
    (name) => `a pause of one worker of ${name}, because a pause stops the whole process`,
  );
}

export function coverageLines({ passed, locks, holders, competed }: Coverage): string[] {
  const listed = (names: readonly string[]): string =>
    [...names.slice(0, LISTED_MAX), ...(names.length > LISTED_MAX ? ["…"] : [])].join(", ");
  const faults = Object.entries(NAMES).flatMap(([kind, names]) => {
    const n = passed[kind as keyof typeof NAMES];
    return n === undefined ? [] : count(n, ...names);
  });
  const lock = locks.length === 0 ? "no lock was recognised" : `${listed(locks)} was taken by ${listed(holders)}`;
  return [
    ...(faults.length > 0 ? [`passed: ${faults.join(", ")}`] : []),
    `without faults, ${lock}; ${competed ? "clients competed in at least one run" : "no two clients ever competed"}`,
  ];
}
