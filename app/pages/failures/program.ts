/** Turns a user's text into the run that is played and searched. */
import { splitSource, type Untested } from "../../../engine/api/lock-labs.ts";
import type { Searching } from "../../../engine/worker/searching.ts";
import { type Engine, EngineFailure } from "../../playback/engine/engine.ts";
import { startEngine } from "../../playback/engine/loader.ts";
import { type LabSpec, specFor } from "./search.ts";
import { STUCK_AFTER_MS } from "./worker.ts";

export type Prepared = { readonly spec: LabSpec } | Untested;

interface Preparation {
  readonly text: string;
  readonly result: Promise<Prepared>;
  /** The text that runs, which includes a drafted driver. */
  ran?: string | undefined;
  busySince: number;
}

/** The driver that runs, or the draft that came with a refusal. */
export const driverOf = (prepared: Prepared): string | undefined =>
  "spec" in prepared ? splitSource(prepared.spec.config.lab.source?.text ?? "").driver : prepared.draft;

let engine: Promise<Engine> | undefined;
/** The last program is kept, so that the editor and the report card get the same run, and with it the same search. */
let last: Preparation | undefined;

function dropEngine(): void {
  engine?.then(({ dispose }) => dispose()).catch(() => undefined);
  engine = undefined;
}

async function measure(text: string): Promise<Prepared> {
  try {
    const { coordinator } = await (engine ??= startEngine());
    const own = await (coordinator as typeof coordinator & Searching).ownLab(text);
    if ("lab" in own && last?.text === text) last.ran = own.lab.source?.text;
    // The seed is that of `lockstep check`, so both give the same card.
    return "lab" in own ? { spec: specFor({ seed: 1 }, own.lab) } : own;
  } catch (error) {
    if (last?.text === text) last = undefined;
    dropEngine();
    if (error instanceof EngineFailure) return { untested: error.message, line: 0 };
    throw error;
  }
}

/** If another text follows while this one is stuck, the promise never settles. */
export function prepareProgram(text: string): Promise<Prepared> {
  if (last?.text === text || last?.ran === text) return last.result;
  if (last !== undefined && performance.now() - last.busySince > STUCK_AFTER_MS) dropEngine();
  const current = (last = { text, result: measure(text), busySince: performance.now() });
  return current.result.finally(() => (current.busySince = Number.POSITIVE_INFINITY));
}
