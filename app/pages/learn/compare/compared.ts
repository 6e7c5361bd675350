/** Joins a comparison with the outcomes of its runs, and summarises them. */
import { type Micros, present, SECOND } from "../../../../engine/index.ts";
import type { Comparison } from "../../../../engine/api/lock-labs.ts";
import type { CaseOutcome, LabSummary, RunOutcome } from "../../../../engine/api/catalogue.ts";
import type { LaneBand } from "../../../shared/draw/lanes.ts";
import { isCase, toneOf } from "../entry.ts";

export type ComparedCase = CaseOutcome & { readonly summary: LabSummary };

export interface ComparisonRow {
  readonly run: ComparedCase;
  /** The same run with a resource that checks fencing tokens. */
  readonly fenced: ComparedCase | null;
}

export interface ComparisonResult {
  readonly id: string;
  readonly rows: readonly ComparisonRow[];
}

export type ComparisonSummary =
  | { readonly is: "fence"; readonly lost: number; readonly saved: number; readonly of: number }
  | { readonly is: "wrong"; readonly count: number; readonly of: number }
  | { readonly is: "idle" | "wake-ups"; readonly least: number; readonly most: number }
  | { readonly is: "safe"; readonly of: number };

/** Smaller differences in idle time depend only on when a client happens to retry. */
const IDLE_MIN: Micros = 2 * SECOND;

export function comparisonResultOf({ id, rows }: Comparison, outcomes: readonly RunOutcome[]): ComparisonResult {
  const caseOf = (story: string): ComparedCase => {
    const found = outcomes.find((outcome) => outcome.id === story);
    const run = present(found === undefined || isCase(found) ? found : found.asCase, `case ${story} of ${id}`);
    return { ...run, summary: present(run.summary, `a lab in ${story}`) };
  };
  return {
    id,
    rows: rows.map(([run, fenced]) => ({ run: caseOf(run), fenced: fenced === undefined ? null : caseOf(fenced) })),
  };
}

/** The times in which a server was down, labelled with its id. */
export function outagesOf({ account: { spans, servers }, endsAt }: ComparedCase): LaneBand[] {
  return spans
    .filter(({ kind, process }) => kind === "down" && servers.includes(process))
    .map(({ kind, process, from, to }) => ({ kind, from, to: to ?? endsAt, label: process }));
}

/** A write that fencing refused is not a lost update. */
export const losesUpdate = ({ ending }: ComparedCase): boolean => ending.is === "lost-update";
export const hasBadEnding = ({ run }: ComparisonRow): boolean => toneOf(run.ending) === "wrong";
export const systemsOf = (rows: readonly ComparisonRow[]): string[] => [
  ...new Set(rows.map(({ run }) => run.summary.system)),
];

export function summaryOf({ rows }: ComparisonResult): ComparisonSummary {
  const of = rows.length;
  const lost = rows.filter(({ run }) => losesUpdate(run));
  const saved = lost.filter(({ fenced }) => fenced !== null && !losesUpdate(fenced)).length;
  if (saved > 0) return { is: "fence", lost: lost.length, saved, of };
  const count = rows.filter(hasBadEnding).length;
  if (count > 0) return { is: "wrong", count, of };
  const range = (metric: "unused" | "wakeUps") => {
    const values = rows.map(({ run }) => run.summary[metric]);
    return { least: Math.min(...values), most: Math.max(...values) };
  };
  if (rows.some(({ run: { ending } }) => ending.is === "in-turn" && ending.herd !== null))
    return { is: "wake-ups", ...range("wakeUps") };
  const idle = range("unused");
  return idle.most - idle.least < IDLE_MIN ? { is: "safe", of } : { is: "idle", ...idle };
}
