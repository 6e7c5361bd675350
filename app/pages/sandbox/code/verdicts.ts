/** Reduces a report card to one verdict for each property. */
import { type FailureKind, headlineCell, type PlacedCell } from "../../../../engine/api/fault-search.ts";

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
