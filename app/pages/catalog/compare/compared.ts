/** A comparison with the runs of its rows, and the one thing that can be said of them all. */
import { type Micros, present, SECOND } from "../../../../engine/index.ts";
import type { Comparison } from "../../../../engine/lab-stories.ts";
import type { CaseOutcome, LabCourse, Outcome } from "../../../../engine/outcomes.ts";
import { isCase, toneOf } from "../entry.ts";

export type LabCase = CaseOutcome & { readonly course: LabCourse };

export interface Row {
  readonly run: LabCase;
  /** The same, where the file checks tokens. */
  readonly fenced: LabCase | null;
}

export interface Compared {
  readonly id: string;
  readonly rows: readonly Row[];
}

export type Upshot =
  | { readonly is: "fence"; readonly lost: number; readonly saved: number; readonly of: number }
  | { readonly is: "wrong"; readonly count: number; readonly of: number }
  | { readonly is: "idle" | "wake-ups"; readonly least: number; readonly most: number }
  | { readonly is: "safe"; readonly of: number };

/** Less is a matter of when somebody happens to ask. */
const IDLE_MIN: Micros = 2 * SECOND;

export function comparedOf({ id, rows }: Comparison, outcomes: readonly Outcome[]): Compared {
  const caseOf = (story: string): LabCase => {
    const found = outcomes.find((outcome) => outcome.id === story);
    const run = present(found === undefined || isCase(found) ? found : found.asCase, `case ${story} of ${id}`);
    return { ...run, course: present(run.course, `a lab in ${story}`) };
  };
  return {
    id,
    rows: rows.map(([run, fenced]) => ({ run: caseOf(run), fenced: fenced === undefined ? null : caseOf(fenced) })),
  };
}

/** A write that the fence refused has lost nothing. */
export const loses = ({ ending }: LabCase): boolean => ending.is === "lost-update";
export const goesWrong = ({ run }: Row): boolean => toneOf(run.ending) === "wrong";
export const systemsOf = (rows: readonly Row[]): string[] => [...new Set(rows.map(({ run }) => run.course.system))];

export function upshotOf({ rows }: Compared): Upshot {
  const of = rows.length;
  const lost = rows.filter(({ run }) => loses(run));
  const saved = lost.filter(({ fenced }) => fenced !== null && !loses(fenced)).length;
  if (saved > 0) return { is: "fence", lost: lost.length, saved, of };
  const count = rows.filter(goesWrong).length;
  if (count > 0) return { is: "wrong", count, of };
  const range = (figure: "unused" | "wakeUps") => {
    const figures = rows.map(({ run }) => run.course[figure]);
    return { least: Math.min(...figures), most: Math.max(...figures) };
  };
  if (rows.some(({ run: { ending } }) => ending.is === "in-turn" && ending.herd !== null))
    return { is: "wake-ups", ...range("wakeUps") };
  const idle = range("unused");
  return idle.most - idle.least < IDLE_MIN ? { is: "safe", of } : { is: "idle", ...idle };
}
