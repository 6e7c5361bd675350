/** Turns the stages of a console request (sent, proposed, committed, answered) into notable events. */
import type { TraceEvent } from "../../../bus/events.ts";
import type { Note } from "../../../trace/view.ts";
import { comparisonText, fieldText, type RequestStage, type RequestView } from "../view.ts";

/** In addition to the stages: the client sends it, the member sends its response (`told`), or the client gives up. */
export type RequestPhase = RequestStage | "sent" | "told" | "given-up";

/** The phases that get a note. The others are too frequent to list. */
const NOTABLE = new Set<RequestPhase>([
  "sent",
  "proposed",
  "committed",
  "confirmed",
  "told",
  "refused",
  "lost",
  "given-up",
]);

/** A note's `what` names its sentence, and its `figures` are the values that the sentence may use. */
export function requestNote(
  { id: event, at, process }: TraceEvent,
  request: RequestView,
  phase: RequestPhase,
): Note | null {
  if (!NOTABLE.has(phase)) return null;
  const { id: call, member, label, entry, revision, error, steps, outcome, otherwise } = request;
  const disks = steps.flatMap((step) => (step.stage === "durable" ? [step.process] : [])).join(" ");
  const figures = { call, member, label, index: entry?.index ?? null, revision, error, disks, outcome };
  const note: Note = { event, at, process, what: `call-${phase}`, means: "news", figures };
  const answersWithElse = phase === "told" && otherwise === true;
  if (!answersWithElse) return note;
  return { ...note, what: "call-told-else", figures: { ...figures, ...falseComparison(request) } };
}

function falseComparison({ txn }: RequestView): Note["figures"] {
  if (txn?.decidedBy === undefined) return {};
  const { field, actual } = txn.decidedBy;
  return {
    comparison: comparisonText(txn.decidedBy),
    field,
    actual: actual === null ? null : fieldText(field, actual),
  };
}
