/** Reduces a report card to what the editor shows: one verdict for each property, and the line that breaks. */
import {
  type FailureKind,
  failureIn,
  headlineCell,
  type LabFailure,
  type LabTrial,
  lineOfStep,
  type PlacedCell,
  type SearchResults,
} from "../../../../engine/lab-stories.ts";

export type Hint = "token" | "read" | "deadline" | "release" | "server";

export interface Finding {
  readonly line: number;
  readonly trial: LabTrial;
  readonly failure: LabFailure;
  readonly hint: Hint | undefined;
}

const EXPIRIES = ["expired", "lease-ended", "session-ended"];

/** An edit can mend what a client's fault breaks, so that comes before a fault of a server. */
function firstViolated(cells: readonly PlacedCell[]): PlacedCell | undefined {
  const violated = cells.filter(({ verdict }) => verdict === "violated");
  const ofClients = violated.filter(({ example }) => example?.trial.faults[0]?.target !== "leader");
  return headlineCell(ofClients) ?? headlineCell(violated);
}

/** The cell that stands for a property under all faults. A kind of fault that the program gives no occasion for does not count. */
export function summaryOf(card: readonly PlacedCell[], property: FailureKind): PlacedCell | undefined {
  const cells = card.filter((cell) => cell.property === property);
  const having = (verdict: string) => cells.find((cell) => cell.verdict === verdict || cell.reason === verdict);
  const violated = firstViolated(cells);
  const open = having("pending") ?? having("unfinished") ?? having("refused");
  const runs = cells.reduce((sum, cell) => sum + cell.runs, 0);
  const hasOverlap = cells.some(({ failures }) => failures > 0);
  if (violated === undefined && open?.verdict === "pending")
    return { ...open, runs, ...(hasOverlap && { verdict: "unavoidable" }) };
  return violated ?? open ?? having("holder-unknown") ?? having("unavoidable") ?? having("held") ?? cells[0];
}

export function findingOf(card: readonly PlacedCell[], { plan }: SearchResults, source: string): Finding | undefined {
  // An exception without any fault has a note of its own.
  const { example, property = "overlap" } =
    firstViolated(card.filter(({ row, throws }) => !(row === "none" && throws))) ?? {};
  const failure = example && failureIn(example, property);
  if (example === undefined || failure === undefined) return undefined;
  const { trial, troubles } = example;
  const line =
    lineOfStep(trial.faults[0]?.step ?? "") ??
    troubles.find(({ client }) => property === "no-progress" && client === failure.client)?.line ??
    Math.max(1, source.split("\n").findIndex((text) => /\bcritical\(/.test(text)) + 1);
  return { line, trial, failure, hint: hintFor(trial, failure, plan) };
}

function hintFor(
  { faults: [fault] }: LabTrial,
  { kind, cause }: LabFailure,
  { hasTokens, hasReadTokens }: SearchResults["plan"],
): Hint | undefined {
  if (cause === "deleted") return "release";
  if (fault === undefined) return kind === "overlap" && EXPIRIES.includes(cause) ? "deadline" : undefined;
  if (kind === "stale-write" && !hasReadTokens) return hasTokens ? "read" : "token";
  if (fault.target === "leader" && (fault.kind === "clock-jump" || cause === "forgotten" || cause === "session-ended"))
    return "server";
  return kind === "overlap" && EXPIRIES.includes(cause) ? "deadline" : undefined;
}
