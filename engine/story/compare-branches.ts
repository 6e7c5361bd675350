/**
 * Compares two branches of a run by what each process sends, to whom and when. Event and message ids are ignored,
 * because every command shifts them.
 */
import { type Both, both } from "../base/both.ts";
import type { Micros } from "../base/units.ts";
import { divergenceOf } from "../run/branches.ts";
import { RunExecution } from "../run/execution.ts";
import { NO_LIMIT } from "../run/position.ts";
import type { SystemRegistry } from "../run/registry.ts";
import type { RecordedStory } from "../run/cases/case.ts";
import type { ProcessId } from "../bus/command.ts";
import type { TraceEvent } from "../bus/events.ts";
import { replayOf, sampleIntervalOf } from "./excerpt.ts";
import type { Replay, TimeSpan } from "./replay.ts";

/** Times are in display time. */
export interface ForkComparison extends TimeSpan {
  readonly replays: Both<Replay>;
  readonly grain: Micros;
  /** True if the branches were too long to compare up to the requested time. */
  readonly isTruncated: boolean;
  /** The time of the first message that differs, or null. */
  readonly divergesAt: Micros | null;
  /** The number of messages in each branch since `from`. `same` counts those common to both. */
  readonly messages: Both<number>;
  readonly same: number;
  /** The processes whose messages differ between the branches. */
  readonly differing: readonly ProcessId[];
  /** The first invariant violation in each branch. */
  readonly broken: Both<{ readonly rule: string; readonly at: Micros } | null>;
}

/** The limit on events per branch after the divergence, because the user waits for the result. */
export const FORK_EVENTS_MAX = 200_000;

interface Message {
  readonly at: Micros;
  readonly from: ProcessId;
  readonly key: string;
}

/** @param until in simulation time, like `origin` */
export function compareBranches(
  registry: SystemRegistry,
  runs: Both<RecordedStory>,
  origin: Micros,
  until: Micros,
  eventsMax = FORK_EVENTS_MAX,
): ForkComparison {
  const divergence = divergenceOf(runs[0].commands, runs[1].commands) ?? { n: 0, at: 0 };
  const forksAt = Math.min(divergence.at, until);
  // Include history of at most twice the branches' length, and of at most about `eventsMax` events.
  const lead = Math.min(2 * (until - forksAt), (forksAt * eventsMax) / (divergence.n + 1));
  const start = Math.min(until - 1, Math.max(origin, Math.floor(forksAt - lead)));
  const captured = both(runs, (run) =>
    captureMessages(registry, run, { from: start, to: until }, divergence.n + eventsMax),
  );
  const end = Math.max(start + 1, Math.min(...captured.map(({ to }) => to)));
  const sent = both(captured, ({ messages }) => messages.filter(({ at }) => at <= end));
  const unmatched = [difference(sent[0], sent[1]), difference(sent[1], sent[0])] as const;
  const first = Math.min(...unmatched.map(([message]) => message?.at ?? NO_LIMIT));
  const span = { from: start - origin, to: end - origin };
  return {
    ...span,
    replays: both(runs, (run) => replayOf(registry, run, { ...span, origin })),
    grain: sampleIntervalOf(span),
    isTruncated: end < until,
    divergesAt: first === NO_LIMIT ? null : first - origin,
    messages: both(sent, ({ length }) => length),
    same: sent[0].length - unmatched[0].length,
    differing: [...new Set(unmatched.flat().map(({ from }) => from))].toSorted(),
    broken: both(captured, ({ broken }) =>
      broken && broken.at <= end ? { rule: broken.rule, at: broken.at - origin } : null,
    ),
  };
}

function captureMessages(
  registry: SystemRegistry,
  { spec, commands }: RecordedStory,
  { from, to }: TimeSpan,
  n: number,
) {
  const live = new RunExecution(spec, null, registry);
  const messages: Message[] = [];
  live.listener = ({ at, process, event }: TraceEvent) => {
    if (event.type !== "sent" || process === null || at < from) return;
    messages.push({
      at,
      from: process,
      key: JSON.stringify([at, process, event.to, event.body, event.segment], bigintReplacer),
    });
  };
  while (live.replayOne(commands, { n, at: to, commands: NO_LIMIT }));
  return { messages, to: live.sim.n < n ? to : live.sim.now - 1, broken: live.checks.violation };
}

const bigintReplacer = (_: string, value: unknown): unknown => (typeof value === "bigint" ? String(value) : value);

/** Multiset difference: the messages of `some` that are not in `others`. */
function difference(some: readonly Message[], others: readonly Message[]): Message[] {
  const left = new Map<string, number>();
  for (const { key } of others) left.set(key, (left.get(key) ?? 0) + 1);
  return some.filter(({ key }) => {
    const count = left.get(key) ?? 0;
    left.set(key, count - 1);
    return count <= 0;
  });
}
