/** The life of a request from the console, as scenes of the run: asked, written down, committed, answered. */
import type { TraceEvent } from "../../../sim/events.ts";
import type { Note } from "../../../trace/view.ts";
import type { RequestStage, RequestView } from "../view.ts";

/** Beside its steps: it leaves the client, its answer leaves the member, the client stops waiting. */
export type Turn = RequestStage | "sent" | "told" | "given-up";

const SCENES = new Set<Turn>(["sent", "proposed", "committed", "confirmed", "told", "refused", "lost", "given-up"]);

export function requestScene({ id: event, at, process }: TraceEvent, request: RequestView, turn: Turn): Note | null {
  if (!SCENES.has(turn)) return null;
  const { id: call, member, label, entry, revision, error, steps, outcome, otherwise } = request;
  const disks = steps.flatMap((step) => (step.stage === "durable" ? [step.process] : [])).join(" ");
  const figures = { call, member, label, index: entry?.index ?? null, revision, error, disks, outcome };
  const what = `call-${turn === "told" && otherwise === true ? "told-else" : turn}`;
  return { event, at, process, what, means: "news", figures };
}
