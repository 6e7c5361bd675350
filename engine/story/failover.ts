/**
 * The experiment of the Raft paper's §9.3 and Figure 16: crash the leader of five members, and measure the time until
 * the next is elected. docs/reference/sliders.md compares the results.
 */
import { MS, SECOND } from "../base/units.ts";
import { at as step } from "../labs/cases/parts.ts";
import type { TimerRule } from "../raft/timer-rule.ts";
import type { SystemRegistry } from "../run/registry.ts";
import { atMs, C1, cluster, N1, N3, N4, N5, type StoryCommand } from "../run/cases/case.ts";
import type { ProcessId } from "../bus/command.ts";
import { TIMINGS } from "../systems/contract/config.ts";
import { Simulation } from "../verify/simulation.ts";
import { faultsOf } from "../verify/story-steps.ts";
import { DOWNTIME_MAX_MS, FAILOVER_FSYNC, FAILOVER_LATENCY } from "./failover-limits.ts";
import { IN_PICTURE } from "./scripts/raft/parts.ts";
import type { Downtime, Plot } from "./story.ts";

export interface Failover {
  readonly downtime: Downtime;
  /** The trial's run, which ends shortly after the election. */
  readonly plot: Plot;
}

export const TIMEOUT_MIN_MS = TIMINGS.paper.electionTicks;
const HEARTBEAT_MS = TIMEOUT_MIN_MS / 2;
/**
 * n1's election takes two fsyncs and a round trip, and sets the phase of its heartbeats. Change this time with the fsync
 * time, or the last heartbeat leaves while three followers are cut off, and their timers are not in step.
 */
const FIRST_TIMEOUT_MS = 23;
/** n1 is elected within 34 ms, so its third heartbeat has left by this time, and at most 8 ms earlier. */
const LAST_HEARTBEAT_MS = 259;
const NETWORK = { ...FAILOVER_LATENCY, lossPerMillion: 0, duplicatePerMillion: 0, reorderPerMillion: 0 };
/** Multiples of the golden ratio spread the crashes evenly over the heartbeat interval, for any number of trials. */
const GOLDEN = (Math.sqrt(5) - 1) / 2;

const toFollower = (to: ProcessId) => [{ from: N1, to }];

/** The follower misses the next writes. Its replies stay blocked, so that the leader cannot repair its log. */
const fallsBehind = (ms: number, id: ProcessId): StoryCommand =>
  atMs(ms, { type: "cut", links: [...toFollower(id), { from: id, to: N1 }] });

const writeAt = (ms: number, value: string): StoryCommand =>
  atMs(ms, { type: "write", client: C1, member: N1, value, concurrent: true });

/** Between n1's last two heartbeats, its four followers get logs of four different lengths. */
const SETUP: readonly StoryCommand[] = [
  atMs(FIRST_TIMEOUT_MS, { type: "time-out", process: N1 }),
  fallsBehind(184, N5),
  writeAt(185, "a"),
  fallsBehind(204, N4),
  writeAt(205, "b"),
  fallsBehind(224, N3),
  writeAt(225, "c"),
  atMs(248, { type: "mend", links: [N3, N4, N5].flatMap(toFollower) }),
];

/** @param timeoutMaxMs the upper end of the range of election timeouts */
export function runFailover(
  registry: SystemRegistry,
  timeoutMaxMs: number,
  timerRule: TimerRule,
  trial: number,
): Failover {
  const crashAt = Math.round((LAST_HEARTBEAT_MS + ((trial * GOLDEN) % 1) * (HEARTBEAT_MS - 8)) * MS);
  const spec = cluster(trial + 1, {
    members: 5,
    checkQuorum: false,
    network: NETWORK,
    disk: { ...FAILOVER_FSYNC, tornWrites: true },
    timerRule,
    customTiming: { electionSpreadTicks: timeoutMaxMs - TIMEOUT_MIN_MS + 1, heartbeatTicks: HEARTBEAT_MS },
  });
  const steps = [
    ...SETUP,
    { at: crashAt, command: { type: "crash", process: N1 } } as const,
    { at: crashAt, command: { type: "heal" } } as const,
  ].map((one) => step(one.at / SECOND, one.command));
  const simulation = new Simulation(registry, { spec, faults: faultsOf(steps) });
  simulation.runUntil(crashAt);
  const isStuck = simulation.runUntil(crashAt + DOWNTIME_MAX_MS * MS, () => simulation.state.lastElected !== N1);
  return {
    downtime: isStuck ? null : Math.round((simulation.now - crashAt) / MS),
    plot: { ...IN_PICTURE, spec, startsAt: 0, steps, endsAt: (simulation.now + (isStuck ? 0 : 40 * MS)) / SECOND },
  };
}
