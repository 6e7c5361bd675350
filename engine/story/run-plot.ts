/** Simulates a story's scripted steps together with the user's actions, and returns the commands that were executed. */
import { inMicros, type Micros, SECOND } from "../base/units.ts";
import type { StoryStep } from "../labs/case.ts";
import { clientIds, paramsOf } from "../labs/config.ts";
import type { SystemRegistry } from "../run/registry.ts";
import type { Command, CommandRefusal, Recorded } from "../bus/command.ts";
import { NEVER } from "../bus/sim-process.ts";
import { timingOf } from "../systems/contract/config.ts";
import { commandsAt } from "../verify/fault.ts";
import type { SkippedFault } from "../verify/injector.ts";
import type { Observers, Simulation } from "../verify/simulation.ts";
import { faultsOf } from "../verify/story-steps.ts";
import { RecordedSimulation } from "./recorded-simulation.ts";
import type { RecordedAction } from "./replay.ts";
import type { Plot } from "./story.ts";
import { targetOf } from "./turn.ts";

/** Times are in simulation time, not relative to the story's start. */
export interface PlotResult {
  readonly commands: readonly Recorded[];
  readonly own: readonly RecordedAction[];
  readonly refused: CommandRefusal | null;
  readonly leftOut: readonly SkippedFault[];
  readonly endsAt: Micros;
}

/** Observes a run while it is simulated. */
export interface RunObserver {
  readonly listener: Observers["listener"];
  /**
   * Called after the last event and command of each instant, from the story's start on.
   *
   * @returns a later time at which to be called even if no event falls on it
   */
  afterInstant(at: Micros, simulation: Simulation): Micros | void;
}

/** After a user action there is time for this many elections, however late in the story it came. */
const ELECTIONS_AFTER = 6;
const LEASE_WAIT_MAX: Micros = 60 * SECOND;

export function runPlot(
  registry: SystemRegistry,
  plot: Plot,
  own: readonly RecordedAction[],
  recorder?: RunObserver,
): PlotResult {
  const { spec, startsAt, steps, endsAt, recorded: { commands = [], from = 0 } = {} } = plot;
  const end = Math.max(inMicros(endsAt), ...own.map(({ at, command }) => at - startsAt + aftermathOf(command, spec)));
  const actions = own.map(({ at, command }) => commandsAt(at - startsAt, command));
  const past = commands.filter(({ at }) => at < (own[0]?.at ?? NEVER));
  const faults = [...faultsOf([...steps, ...asSteps(commands.slice(past.length), startsAt)]), ...actions];
  const simulation = new RecordedSimulation(
    past,
    registry,
    { spec, startsAt, faults },
    { listener: recorder?.listener },
  );
  if (recorder !== undefined)
    for (let at = startsAt + from; at <= startsAt + end;) {
      simulation.runUntil(at);
      const wanted = recorder.afterInstant(at, simulation) ?? NEVER;
      at = Math.min(simulation.nextAt, wanted);
    }
  simulation.runUntil(startsAt + end);
  simulation.injector.finish();
  const { skipped } = simulation.injector;
  // A timed command is skipped only when the simulator refuses it.
  const refusals = actions.map(
    (action) => skipped.find(({ fault }) => fault === action)?.why as CommandRefusal | undefined,
  );
  return {
    commands: simulation.commands,
    own: own.filter((_, i) => refusals[i] === undefined),
    refused: refusals.at(-1) ?? null,
    leftOut: skipped.filter(({ fault }) => fault.scripted),
    endsAt: startsAt + end,
  };
}

/** After a user's action, event numbers and message ids differ, so recorded commands keep only their times. */
function asSteps(commands: readonly Recorded[], startsAt: Micros): StoryStep[] {
  return commands
    .filter(({ command }) => !("message" in command))
    .map(({ at, command }) => ({ when: { at: (at - startsAt) / SECOND }, action: { do: "command", command } }));
}

/** How long the run continues after a user action: long enough for an election, and for a client's lease to expire. */
function aftermathOf(command: Command, { config }: Plot["spec"]): Micros {
  const { lab } = config;
  const { tick, electionTicks, electionSpreadTicks } = timingOf(config);
  const elections = ELECTIONS_AFTER * (electionTicks + electionSpreadTicks) * tick;
  const client = lab === undefined ? -1 : clientIds(lab).findIndex((id) => id === targetOf(command));
  if (lab === undefined || client < 0) return elections;
  return Math.max(elections, Math.min(paramsOf(lab, client).ttl, LEASE_WAIT_MAX) + elections / 2);
}
