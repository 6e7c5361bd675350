import { type Micros, MS } from "../../../../engine/index.ts";
import { type Localized, type ProgramReplay, type Staging, valueAt } from "../../../../engine/api/replay.ts";

export interface ProgramStep {
  readonly text: Localized;
  readonly state: "done" | "now" | "to-come";
}

const RENEWAL = "keep-alive";
/** A little more than a round trip. */
const RENEWAL_TAKES: Micros = 20 * MS;

/** How far a client has come in a story's summary of its program. A step that no line lists belongs to the line before. */
export function programSteps(
  lines: NonNullable<Staging["lines"]>,
  { samples, wire }: ProgramReplay,
  at: Micros,
): ProgramStep[] {
  const { state, step } = valueAt(samples, at);
  const passed = samples
    .filter(([from]) => from <= at)
    .map(([, sample]) => lines.findIndex(({ steps }) => steps.includes(sample.step ?? "")));
  const here = state === "done" ? lines.length : (passed.findLast((line) => line >= 0) ?? -1);
  // Renewals run in the background, so their line is current beside that of the main thread.
  const renews = wire.some((call) => call.requestName === RENEWAL && call.at <= at && at < call.at + RENEWAL_TAKES);
  return lines.map(({ text, steps }, i) => ({
    text,
    state: (i === here && step !== null) || (renews && steps.includes(RENEWAL)) ? "now" : i < here ? "done" : "to-come",
  }));
}
