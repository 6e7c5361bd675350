/** Judges a "Break it" challenge by what happened in the run. */
import { inMicros, type Micros } from "../../base/units.ts";
import { always, violatedAt } from "../claims.ts";
import { firstAt, holdsAt, instantsOf } from "../facts.ts";
import type { Replay } from "../replay.ts";
import type { BreakChallenge, Goal } from "./challenge.ts";

/** When each goal is reached. The list ends before the first goal that is not. */
export function goalTimes({ goals, plot }: BreakChallenge, replay: Replay): Micros[] {
  const times: Micros[] = [];
  for (const goal of goals) {
    const at = reachedAt(goal, replay, Math.max(times.at(-1) ?? 0, inMicros(goal.from ?? 0)));
    if (at === null || at > inMicros(plot.endsAt)) break;
    times.push(at);
  }
  return times;
}

/** For how long the goal's fact has held without a break. */
export function heldFor({ when }: Goal, replay: Replay, at: Micros): Micros {
  const instants = [0, ...instantsOf(replay)].filter((one) => one <= at);
  return at - (instants[instants.findLastIndex((one) => !holdsAt(when, replay, one)) + 1] ?? at);
}

function reachedAt(goal: Goal, replay: Replay, since: Micros): Micros | null {
  for (let from = firstAt(goal.when, replay, since); from !== null;) {
    const to = from + inMicros(goal.for ?? 0);
    const brokenAt = violatedAt([always(goal.when)], replay, { from, to });
    if (brokenAt === null) return to;
    from = firstAt(goal.when, replay, brokenAt + 1);
  }
  return null;
}
