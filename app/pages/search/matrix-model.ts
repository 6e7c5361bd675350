/** Arranges a search's results by line of pseudo-code and kind of fault. A line and a fault together are a case. */
import type { FailureKind, LabFault, LabFaultKind, LabPlan, LabTrialResult } from "../../../engine/lab-stories.ts";
import { listingOf } from "../../views/panels/code/listings.ts";
import { failureIn, type Findings } from "./results.ts";

/** `no-step`: the line is a condition or a loop header, which runs together with the step before it. */
export type CellState = "pending" | "safe" | "violated" | "not-tested" | "no-request" | "not-reached" | "no-step";

export interface Cell {
  readonly id: string;
  readonly kind: LabFaultKind;
  readonly state: CellState;
  /** The runs whose fault was injected, and those of them that violate the invariant. */
  readonly runs: number;
  readonly violations: number;
  /** No single fault violated the invariant, but a pair that starts with this fault did. */
  readonly needsPair: boolean;
  /** A failing run if there is one. */
  readonly example: LabTrialResult | undefined;
}

export interface Row {
  /** From 1. Null for a step that the listing does not show, whose text is then the step's name. */
  readonly line: number | null;
  readonly text: string;
  readonly cells: readonly Cell[];
}

export interface ProgramRows {
  readonly program: string;
  readonly rows: readonly Row[];
}

type Site = Pick<LabFault, "program" | "step">;

/** The number of a step's line, from 1. Unlike the debugger's stops, this includes background steps. */
export function lineOf({ program, step }: Site): number | null {
  return listingOf(program, "pseudo").findIndex(({ steps }) => steps.includes(step)) + 1 || null;
}

const rowIdOf = (site: Site): string => `${site.program} ${lineOf(site) ?? site.step}`;

export const cellIdOf = (fault: Site & Pick<LabFault, "kind">): string => `${rowIdOf(fault)} ${fault.kind}`;

function byCell(trials: readonly LabTrialResult[]): ReadonlyMap<string, readonly LabTrialResult[]> {
  const groups = new Map<string, LabTrialResult[]>();
  for (const result of trials) {
    const [first] = result.trial.faults;
    if (first === undefined) continue;
    const id = cellIdOf(first);
    if (groups.get(id)?.push(result) === undefined) groups.set(id, [result]);
  }
  return groups;
}

/** Pairs are only a sample, so they can make a cell violated, but a cell is safe once all its single faults are. */
export function matrixOf({ singles, pairs }: Findings, plan: LabPlan, failure: FailureKind): readonly ProgramRows[] {
  const [ofSingles, ofPairs] = [byCell(singles.trials), byCell(pairs?.trials ?? [])];
  const planned = new Map<string, number>();
  for (const cell of plan.cells) planned.set(cellIdOf(cell), (planned.get(cellIdOf(cell)) ?? 0) + cell.runs);
  const reached = new Set(plan.reached.map(rowIdOf));

  const cellOf = (rowId: string, kind: LabFaultKind, hasSteps: boolean): Cell => {
    const id = `${rowId} ${kind}`;
    const finished = ofSingles.get(id) ?? [];
    const tested = [...finished, ...(ofPairs.get(id) ?? [])].filter(({ status }) => status !== "not-tested");
    const failing = tested.filter((result) => failureIn(result, failure) !== undefined);
    const stateOf = (): CellState => {
      if (failing.length > 0) return "violated";
      const wanted = planned.get(id) ?? 0;
      if (wanted === 0) return reached.has(rowId) ? "no-request" : hasSteps ? "not-reached" : "no-step";
      if (finished.length < wanted) return singles.status === "running" ? "pending" : "not-tested";
      return tested.length > 0 ? "safe" : "not-tested";
    };
    const needsPair = singles.status === "done" && (failing[0]?.trial.faults.length ?? 0) > 1;
    const example = failing[0] ?? tested[0];
    return { id, kind, state: stateOf(), runs: tested.length, violations: failing.length, needsPair, example };
  };

  return [...new Set(plan.reached.map(({ program }) => program))].map((program) => {
    const row = (line: number | null, text: string, hasSteps: boolean): Row => ({
      line,
      text,
      cells: plan.kinds.map((kind) => cellOf(`${program} ${line ?? text}`, kind, hasSteps)),
    });
    const listed = listingOf(program, "pseudo").map(({ text, steps }, i) =>
      row(
        i + 1,
        text,
        steps.some((step) => lineOf({ program, step }) === i + 1),
      ),
    );
    const unlisted = plan.reached.filter((site) => site.program === program && lineOf(site) === null);
    return { program, rows: [...listed, ...unlisted.map(({ step }) => row(null, step, true))] };
  });
}

export const cellsOf = (matrix: readonly ProgramRows[]): readonly Cell[] =>
  matrix.flatMap(({ rows }) => rows.flatMap(({ cells }) => cells));

export interface Tally {
  /** All planned cases. */
  readonly cases: number;
  readonly violated: number;
  readonly safe: number;
}

export function tallyOf(matrix: readonly ProgramRows[]): Tally {
  const count = (...states: readonly CellState[]): number =>
    cellsOf(matrix).filter(({ state }) => states.includes(state)).length;
  const [violated, safe] = [count("violated"), count("safe")];
  return { cases: violated + safe + count("pending", "not-tested"), violated, safe };
}
