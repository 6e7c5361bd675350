/**
 * Gives a fault in an interactive run a duration or a period. Its repairs and repetitions become ordinary commands in
 * the run's future, so a link or a rewind needs nothing else.
 *
 * A recorded command names the event that it follows. So the commands are placed by simulating ahead, and placed again
 * whenever another command has changed what lies ahead.
 */
import { type Micros, MS, SECOND } from "../base/units.ts";
import type { Command, CommandRefusal, ProcessId, Recorded } from "../bus/command.ts";
import { isDown, NEVER } from "../bus/sim-process.ts";
import type { RunExecution } from "../run/execution.ts";
import { comparePositions } from "../run/position.ts";
import type { Run } from "../run/run.ts";
import { joinsMembers } from "../trace/links.ts";
import { isLasting, Layers } from "./layers.ts";

export interface FaultTiming {
  /** The fault is repaired after this time. For a graceful stop, it counts from the member's exit. */
  readonly duration?: Micros;
  /**
   * The fault begins again at this interval, until it has begun so many `times`. A stop with a duration also waits until
   * the previous one's member is back.
   */
  readonly repeats?: {
    readonly period: Micros;
    readonly times: number;
    /** For a rolling restart: the repetitions of a stop go to these members in turn, and then to the first again. */
    readonly others?: readonly ProcessId[];
  };
}

/** A command that is due at a time, whichever event comes before it. */
interface Due {
  readonly at: Micros;
  readonly command: Command;
  /** When its fault first began. A branch from before that time does not have the fault. */
  readonly since: Micros;
  /** For the restart after a stop at `at`: how long after the member's exit it comes. */
  readonly downFor?: Micros;
  /** Shared by the stops and restarts of one fault. They keep their order, however long an exit takes. */
  readonly series?: object;
}

/** A command that has yet to be placed. */
interface Queued {
  readonly due: Due;
  /** Infinite while a restart waits for its member's exit. */
  at: Micros;
  /** False for a restart until its member has exited. */
  isResolved: boolean;
}

/** The user waits while the whole schedule is simulated. */
const SPAN_MAX = 600 * SECOND;
const TIMES_MAX = 100;
const PERIOD_MIN = 10 * MS;
/** A stop takes at most two request timeouts, unless the member is paused. */
const EXIT_WAIT_MAX = 240 * SECOND;
/** The least time that a restarted member gets to rejoin the cluster before the next stop. */
const REJOIN_TIME = 2 * SECOND;

function outOfRange(field: string, given: number, min: number, max: number, unit = " µs"): CommandRefusal | null {
  if (Number.isSafeInteger(given) && given >= min && given <= max) return null;
  return { rule: "invalid", field, problem: `${given}${unit} is not from ${min} to ${max}` };
}

export function checkTiming({ type }: Command, { duration, repeats }: FaultTiming): CommandRefusal | null {
  if (duration !== undefined && type !== "stop" && !isLasting({ type }))
    return { rule: "invalid", field: "duration", problem: `${type} has no repair` };
  const refusal = duration === undefined ? null : outOfRange("duration", duration, 1, SPAN_MAX);
  if (refusal !== null || repeats === undefined) return refusal;
  const { period, times, others } = repeats;
  if (others !== undefined && (type !== "stop" || duration === undefined))
    return { rule: "invalid", field: "others", problem: "only a stop with a duration can move on to other members" };
  return (
    outOfRange("period", period, Math.max(PERIOD_MIN, duration ?? 0), SPAN_MAX) ??
    outOfRange("times", times, 1, Math.min(TIMES_MAX, 1 + Math.floor(SPAN_MAX / period)), "")
  );
}

/** The commands that restore what this one has changed: a link to the others' quality, and the rest to the configuration. */
function repairsOf(command: Command, { sim, fold }: RunExecution): Command[] {
  const isMembersLink = command.type === "link" && joinsMembers(command.link);
  const config = isMembersLink ? { ...sim.config, network: fold.state().conditions.network } : sim.config;
  const sent: Command[] = [];
  const layers = new Layers(config, (one) => {
    sent.push(one);
    return null;
  });
  const owner = {};
  layers.add(owner, command);
  const begun = sent.length;
  layers.remove(owner);
  return sent.slice(begun);
}

/** What follows the fault's first command, which was executed at `since`. */
function expand(command: Command, { duration, repeats }: FaultTiming, since: Micros, now: RunExecution): Due[] {
  const starts = Array.from({ length: repeats?.times ?? 1 }, (_, i) => since + i * (repeats?.period ?? 0));
  if (command.type === "stop" && duration !== undefined) {
    const members = [command.process, ...(repeats?.others ?? [])];
    const series = {};
    return starts
      .flatMap((at, i): Due[] => {
        const process = members[i % members.length] ?? command.process;
        return [
          { at, since, series, command: { type: "stop", process } },
          { at, since, series, command: { type: "restart", process }, downFor: duration },
        ];
      })
      .slice(1);
  }
  const endsOf = (at: Micros): Due[] =>
    duration === undefined
      ? []
      : repairsOf(command, now).map((repair) => ({ at: at + duration, since, command: repair }));
  return starts.flatMap((at) => [{ at, since, command }, ...endsOf(at)]).slice(1);
}

const queued = (due: Due): Queued => ({ due, at: due.at, isResolved: due.downFor === undefined });

const firstOf = (series: object | undefined, queue: readonly Queued[]): Queued | undefined =>
  series && queue.find(({ due }) => due.series === series);

/** The commands that wait for no earlier one of their series. */
const unblocked = (queue: readonly Queued[]): Queued[] =>
  queue.filter((one) => (firstOf(one.due.series, queue) ?? one) === one);

const isExited = ({ sim }: RunExecution, { command }: Due): boolean =>
  "process" in command && isDown(sim.stateOf(command.process));

/** The timed faults of one run. */
export class TimedFaults {
  readonly #run: Run;
  readonly #dues = new WeakMap<Recorded, Due>();

  constructor(run: Run) {
    this.#run = run;
  }

  /** The commands that have not been executed yet. The next command discards them, so take them before it. */
  get pending(): Recorded[] {
    const { commands, position } = this.#run;
    return commands.slice(position.commands).filter((recorded) => this.#dues.has(recorded));
  }

  /**
   * Schedules the pending commands again, among the others that lie ahead. A command that is then refused is left out.
   * @param begun a fault whose first command has just been executed
   */
  async plan(pending: readonly Recorded[], begun?: { command: Command; timing: FaultTiming }): Promise<void> {
    const run = this.#run;
    const { position, commands } = run;
    if ((pending.length === 0 && begun === undefined) || comparePositions(position, run.head) < 0) return;
    const ahead = await run.lookahead();
    const done = new Set(commands.slice(0, position.commands));
    const kept = this.#requeue(
      pending.filter((recorded) => !done.has(recorded)),
      ahead,
    );
    const others = commands.slice(position.commands).filter((recorded) => !this.#dues.has(recorded));
    const added = begun ? expand(begun.command, begun.timing, position.at, ahead) : [];
    const fresh = [...others.map((one) => ({ ...one, since: NEVER })), ...added];
    run.plan(this.#place(ahead, [...kept, ...fresh.map(queued)]));
  }

  #requeue(pending: readonly Recorded[], ahead: RunExecution): Queued[] {
    const { now } = ahead.sim;
    const queue: Queued[] = [];
    for (const recorded of pending) {
      const due = this.#dues.get(recorded);
      if (due === undefined || due.since > now) continue;
      const { at, downFor, series } = due;
      const isNext = series !== undefined && firstOf(series, queue) === undefined;
      // The time of a series' next command is settled once the restart or exit that it counts from has happened.
      const isSettled =
        isNext && (downFor === undefined || recorded.at - downFor <= now || (at <= now && isExited(ahead, due)));
      queue.push(isSettled ? { due, at: recorded.at, isResolved: true } : queued(due));
    }
    return queue;
  }

  #place(ahead: RunExecution, all: readonly Queued[]): Recorded[] {
    const { sim, inline } = ahead;
    const placed: Recorded[] = [];
    let queue = all;
    let ready = unblocked(queue);
    let end = Math.max(...all.map(({ at }) => at)) + EXIT_WAIT_MAX;
    while (queue.length > 0) {
      for (const one of ready)
        if (one.at === NEVER && isExited(ahead, one.due))
          [one.at, one.isResolved] = [sim.now + (one.due.downFor ?? 0), true];
      const next = ready.reduce((first, one) => (one.at < first.at ? one : first));
      if (sim.nextAt <= (next.at === NEVER ? end : next.at)) {
        sim.runRoundInline(inline);
        continue;
      }
      if (next.at === NEVER) break;
      ahead.idleUntil(next.at);
      if (!next.isResolved) {
        next.at = NEVER;
        continue;
      }
      const { command, series, since } = next.due;
      const recorded = { n: sim.n, at: sim.now, command };
      const isAccepted = sim.command(command, inline) === null;
      if (isAccepted) placed.push(recorded);
      if (isAccepted && since !== NEVER) this.#dues.set(recorded, next.due);
      queue = queue.filter((one) => one !== next);
      const following = firstOf(series, queue);
      if (following !== undefined) {
        end = Math.max(end, sim.now + EXIT_WAIT_MAX);
        if (command.type === "restart") following.at = Math.max(following.at, sim.now + REJOIN_TIME);
        // Another fault has brought this member down, so the restart is not this fault's to make.
        else if (!isAccepted) queue = queue.filter((one) => one !== following);
      }
      ready = unblocked(queue);
    }
    return placed;
  }
}
