/**
 * Checks claims against a replay. A claim is what a scene's text states about the run: a fact, with a temporal operator
 * (always, eventually, never) over the scene's time span.
 */
import type { Micros } from "../base/units.ts";
import { eventually, TemporalMonitor, type Temporal } from "../verify/temporal.ts";
import { type Fact, instantsOf, isSo } from "./facts.ts";
import type { Replay, Span } from "./replay.ts";

export { always, eventually, never } from "../verify/temporal.ts";

/** A bare fact means `eventually`. */
export type Claim = Fact | Temporal<Fact>;

export const temporalOf = (claim: Claim): Temporal<Fact> => ("predicate" in claim ? claim : eventually(claim));

/** The time by which every `eventually` claim has come true, or null if one has not by `to`, inclusive. */
export function witnessedAt(claims: readonly Claim[], replay: Replay, { from, to }: Span): Micros | null {
  const monitors = claims
    .map(temporalOf)
    .filter(({ is }) => is === "eventually")
    .map((claim) => monitor(claim, replay, { from, to: to + 1 }));
  return monitors.every(({ holds }) => holds) ? Math.max(from, ...monitors.map((one) => one.decidedAt ?? from)) : null;
}

/** The first time before `to` at which an `always` or `never` claim fails, or null. `from` is always checked. */
export function violatedAt(claims: readonly Claim[], replay: Replay, span: Span): Micros | null {
  const times = claims
    .map(temporalOf)
    .filter(({ is }) => is !== "eventually")
    .flatMap((claim) => monitor(claim, replay, span).decidedAt ?? []);
  return times.length === 0 ? null : Math.min(...times);
}

function monitor({ is, predicate }: Temporal<Fact>, replay: Replay, { from, to }: Span): TemporalMonitor {
  const result = new TemporalMonitor(is);
  for (const at of [from, ...changesOf(replay).filter((one) => from < one && one < to)]) {
    result.observe(at, isSo(predicate, replay, at));
    if (result.decidedAt !== null) break;
  }
  return result;
}

const changesByReplay = new WeakMap<Replay, readonly Micros[]>();

/** `instantsOf` omits timers and arrivals, because a user steps through its result. An invariant must see them. */
function changesOf(replay: Replay): readonly Micros[] {
  const changes =
    changesByReplay.get(replay) ??
    [
      ...new Set([
        ...instantsOf(replay),
        ...replay.own.map(({ at }) => at),
        ...(replay.lab === undefined ? replay.servers.flatMap(({ timer }) => timer.map(([at]) => at)) : []),
        ...replay.trips.flatMap(({ kind, at, takes }) =>
          kind === "request" || kind === "append-ok" ? at + takes : [],
        ),
      ]),
    ].sort((a, b) => a - b);
  changesByReplay.set(replay, changes);
  return changes;
}
