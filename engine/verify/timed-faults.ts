/**
 * Gives a fault in an interactive run a duration or a period. Its repairs and repetitions become ordinary commands in
 * the run's future, so a link or a rewind needs nothing else.
 *
 * A recorded command names the event that it follows. So the commands are placed by simulating ahead, and placed again
 * whenever another command has changed what lies ahead.
 */
import { type Micros, MS, SECOND } from "../base/units.ts";
import type { Command, CommandRefusal, Recorded } from "../bus/command.ts";
import { isDown, NEVER } from "../bus/sim-process.ts";
import type { SimulatorConfig } from "../bus/simulator.ts";
import type { RunExecution } from "../run/execution.ts";
import { comparePositions } from "../run/position.ts";
import type { Run } from "../run/run.ts";
import { isLasting, Layers } from "./layers.ts";

export interface FaultTiming {
  /** The fault is repaired after this time. For a graceful stop, it counts from the member's exit. */
  readonly duration?: Micros;
  /** The fault begins again at this interval, until it has begun so many `times`. */
  readonly repeats?: { readonly period: Micros; readonly times: number };
}

/** A command that is due at a time, whichever event comes before it. */
interface Due {
  readonly at: Micros;
  readonly command: Command;
  /** When its fault first began. A branch from before that time does not have the fault. */
  readonly since: Micros;
  /** For the restart after a stop at `at`: how long after the member's exit it comes. */
  readonly downFor?: Micros;
}

/** The user waits while the whole schedule is simulated. */
const SPAN_MAX = 600 * SECOND;
const TIMES_MAX = 100;
const PERIOD_MIN = 10 * MS;
/** A stop takes at most two request timeouts, unless the member is paused. */
const EXIT_WAIT_MAX = 240 * SECOND;

function outOfRange(field: string, given: number, min: number, max: number, unit = " µs"): CommandRefusal | null {
  if (Number.isSafeInteger(given) && given >= min && given <= max) return null;
  return { rule: "invalid", field, problem: `${given}${unit} is not from ${min} to ${max}` };
}

export function checkTiming({ type }: Command, { duration, repeats }: FaultTiming): CommandRefusal | null {
  if (duration !== undefined && type !== "stop" && !isLasting({ type }))
    return { rule: "invalid", field: "duration", problem: `${type} has no repair` };
  const refusal = duration === undefined ? null : outOfRange("duration", duration, 1, SPAN_MAX);
  if (refusal !== null || repeats === undefined) return refusal;
  const { period, times } = repeats;
  return (
    outOfRange("period", period, Math.max(PERIOD_MIN, duration ?? 0), SPAN_MAX) ??
    outOfRange("times", times, 1, Math.min(TIMES_MAX, 1 + Math.floor(SPAN_MAX / period)), "")
  );
}

/** The commands that restore what this one has changed to the run's configuration. */
function repairsOf(command: Command, config: SimulatorConfig): Command[] {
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
function expand(command: Command, { duration, repeats }: FaultTiming, since: Micros, config: SimulatorConfig): Due[] {
  const endsOf = (at: Micros): Due[] => {
    if (duration === undefined) return [];
    if (command.type === "stop")
      return [{ at, since, command: { type: "restart", process: command.process }, downFor: duration }];
    return repairsOf(command, config).map((repair) => ({ at: at + duration, since, command: repair }));
  };
  const starts = Array.from({ length: repeats?.times ?? 1 }, (_, i) => since + i * (repeats?.period ?? 0));
  return starts.flatMap((at, i) => [...(i === 0 ? [] : [{ at, since, command }]), ...endsOf(at)]);
}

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
    const kept = pending.flatMap((recorded) => (done.has(recorded) ? [] : this.#dueOf(recorded, ahead)));
    const others = commands.slice(position.commands).filter((recorded) => !this.#dues.has(recorded));
    const added = begun ? expand(begun.command, begun.timing, position.at, ahead.sim.config) : [];
    run.plan(this.#place(ahead, [...kept, ...others.map((one) => ({ ...one, since: NEVER })), ...added]));
  }

  #dueOf(recorded: Recorded, now: RunExecution): Due | [] {
    const due = this.#dues.get(recorded);
    if (due === undefined || due.since > now.sim.now) return [];
    const { downFor, ...rest } = due;
    const hasExited = downFor !== undefined && due.at <= now.sim.now && isExited(now, due);
    return hasExited ? { ...rest, at: recorded.at } : due;
  }

  #place(ahead: RunExecution, dues: readonly Due[]): Recorded[] {
    const { sim, inline } = ahead;
    const placed: Recorded[] = [];
    /** `at` is infinite while a restart waits for its member's exit. */
    let queue = dues.map((due) => ({ due, at: due.at, isResolved: due.downFor === undefined }));
    const end = Math.max(...dues.map(({ at }) => at)) + EXIT_WAIT_MAX;
    while (queue.length > 0) {
      for (const one of queue)
        if (one.at === NEVER && isExited(ahead, one.due))
          [one.at, one.isResolved] = [sim.now + (one.due.downFor ?? 0), true];
      const next = queue.reduce((first, one) => (one.at < first.at ? one : first));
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
      queue = queue.filter((one) => one !== next);
      const recorded = { n: sim.n, at: sim.now, command: next.due.command };
      if (sim.command(recorded.command, inline) !== null) continue;
      placed.push(recorded);
      if (next.due.since !== NEVER) this.#dues.set(recorded, next.due);
    }
    return placed;
  }
}
