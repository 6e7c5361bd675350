/**
 * Checks claims against a replay. A claim is what a scene's text states about the run: a fact, with a temporal operator
 * (always, eventually, never) over the scene's time span.
 */
import type { Micros } from "../base/units.ts";
import { eventually, type Temporal, TemporalMonitor } from "../verify/temporal.ts";
import { type Fact, holdsAt, instantsOf } from "./facts.ts";
import type { Replay, TimeSpan } from "./replay.ts";

export { always, never } from "../verify/temporal.ts";

/** A bare fact means `eventually`. */
export type SceneClaim = Fact | Temporal<Fact>;

export const temporalOf = (claim: SceneClaim): Temporal<Fact> => ("predicate" in claim ? claim : eventually(claim));

/** The time by which every `eventually` claim has come true, or null if one has not by `to`, inclusive. */
export function witnessedAt(claims: readonly SceneClaim[], replay: Replay, { from, to }: TimeSpan): Micros | null {
  const monitors = claims
    .map(temporalOf)
    .filter(({ is }) => is === "eventually")
    .map((claim) => monitor(claim, replay, { from, to: to + 1 }));
  return monitors.every(({ holds }) => holds) ? Math.max(from, ...monitors.map((one) => one.decidedAt ?? from)) : null;
}

/** The first time before `to` at which an `always` or `never` claim fails, or null. `from` is always checked. */
export function violatedAt(claims: readonly SceneClaim[], replay: Replay, span: TimeSpan): Micros | null {
  const times = claims
    .map(temporalOf)
    .filter(({ is }) => is !== "eventually")
    .flatMap((claim) => monitor(claim, replay, span).decidedAt ?? []);
  return times.length === 0 ? null : Math.min(...times);
}

function monitor({ is, predicate }: Temporal<Fact>, replay: Replay, { from, to }: TimeSpan): TemporalMonitor {
  const result = new TemporalMonitor(is);
  for (const at of [from, ...changesOf(replay).filter((one) => from < one && one < to)]) {
    result.observe(at, holdsAt(predicate, replay, at));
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
        ...replay.userActions.map(({ at }) => at),
        ...(replay.lab === undefined ? replay.servers.flatMap(({ timer }) => timer.map(([at]) => at)) : []),
        ...replay.messages.flatMap(({ kind, at, duration }) =>
          kind === "request" || kind === "append-ok" ? at + duration : [],
        ),
      ]),
    ].sort((a, b) => a - b);
  changesByReplay.set(replay, changes);
  return changes;
}
