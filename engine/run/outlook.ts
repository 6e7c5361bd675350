/** Looks ahead in a run for the legs that will travel, so that the whole stack can give each its time. */
import type { Micros } from "../base/units.ts";
import type { Recorded } from "../bus/command.ts";
import type { PartFold } from "../systems/contract/fold.ts";
import { ALARMS, BEAT, type Leg, type Outlook } from "../trace/leg.ts";
import type { RunExecution } from "./execution.ts";
import { NO_LIMIT } from "./position.ts";

/** The fold keeps only the latest chains, so the look-ahead reads their legs this often. */
const READ_EVERY: Micros = 50_000;

/** @param lookahead a disposable copy of the run, which this function advances */
export function outlookOf(lookahead: RunExecution, commands: readonly Recorded[], until: Micros): Outlook {
  const folds = Object.values<PartFold<unknown>>(lookahead.fold.parts);
  const legs = new Map<number, Leg>();
  const alarms: Micros[] = [];
  const halts = new Set<Micros>();
  for (let at = lookahead.sim.now; at < until + READ_EVERY; at += READ_EVERY) {
    while (lookahead.replayOne(commands, { n: NO_LIMIT, at: Math.min(at, until), commands: NO_LIMIT }));
    for (const fold of folds) for (const leg of fold.legs?.() ?? []) legs.set(leg.id, leg);
    for (const halt of folds.flatMap((fold) => fold.haltedAt?.() ?? [])) halts.add(halt);
    for (const note of lookahead.fold.takeNotes()) if (ALARMS.has(note.what)) alarms.push(note.at);
  }
  const all = [...legs.values()];
  // The loss of a stranded write is the point of that fault, and its client is about to ask again.
  const stranded = new Set(all.flatMap(({ chain, strandedAt }) => (strandedAt === undefined ? [] : chain)));
  for (const { kind, chain, start } of all) if (kind === "discard" && stranded.has(chain)) halts.add(start + BEAT);
  return { legs: all, alarms, halts: [...halts] };
}
