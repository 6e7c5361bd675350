/** From a plot, and what a reader did to it, to the record of that run. */
import { inMicros, type Micros } from "../base/units.ts";
import type { Kit } from "../scenario/kit.ts";
import type { Command, Recorded, Refusal } from "../sim/command.ts";
import { TIMINGS } from "../systems/contract/config.ts";
import { commandsAt } from "../verify/fault.ts";
import type { SkippedFault } from "../verify/injector.ts";
import { Simulation } from "../verify/simulation.ts";
import { faultsOf } from "../verify/story-steps.ts";
import type { Plot } from "./story.ts";

/** A user's command, given after all events of that instant. */
export interface UserAction {
  readonly at: Micros;
  readonly command: Command;
}

/** Instants are the run's own. */
export interface Performance {
  readonly commands: readonly Recorded[];
  readonly own: readonly UserAction[];
  readonly refused: Refusal | null;
  readonly leftOut: readonly SkippedFault[];
  readonly endsAt: Micros;
}

/** After a reader's last deed there is time for so many elections, however late in the story it came. */
const ELECTIONS_AFTER = 6;

export function perform(kit: Kit, { spec, startsAt, steps, endsAt }: Plot, own: readonly UserAction[]): Performance {
  const { tick, electionTicks, electionSpreadTicks } = TIMINGS[spec.config.timing];
  const after = ELECTIONS_AFTER * (electionTicks + electionSpreadTicks) * tick;
  const end = Math.max(inMicros(endsAt), ...own.map(({ at }) => at - startsAt + after));
  const actions = own.map(({ at, command }) => commandsAt(at - startsAt, command));
  const simulation = new Simulation(kit, { spec, startsAt, faults: [...faultsOf(steps), ...actions] });
  simulation.runUntil(startsAt + end);
  simulation.injector.finish();
  const { skipped } = simulation.injector;
  // A timed command is skipped only when the simulator refuses it.
  const refusals = actions.map((action) => skipped.find(({ fault }) => fault === action)?.why as Refusal | undefined);
  return {
    commands: simulation.commands,
    own: own.filter((_, i) => refusals[i] === undefined),
    refused: refusals.at(-1) ?? null,
    leftOut: skipped.filter(({ fault }) => fault.scripted),
    endsAt: startsAt + end,
  };
}
