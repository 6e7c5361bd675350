/** From a plot, and what a reader did to it, to the record of that run. */
import type { Micros } from "../base/units.ts";
import { CuedRun } from "../labs/cued-run.ts";
import { Director, inMicros, type LeftOut, type OwnDeed } from "../labs/director.ts";
import type { Kit } from "../scenario/kit.ts";
import type { Recorded, Refusal } from "../sim/command.ts";
import { TIMINGS } from "../systems/contract/config.ts";
import type { Plot } from "./story.ts";

/** Instants are the run's own. */
export interface Performance {
  readonly commands: readonly Recorded[];
  readonly own: readonly OwnDeed[];
  readonly refused: Refusal | null;
  readonly leftOut: readonly LeftOut[];
  readonly endsAt: Micros;
}

/** After a reader's last deed there is time for so many elections, however late in the story it came. */
const ELECTIONS_AFTER = 6;

export function perform(kit: Kit, { spec, startsAt, steps, endsAt }: Plot, own: readonly OwnDeed[]): Performance {
  const { tick, electionTicks, electionSpreadTicks } = TIMINGS[spec.config.timing];
  const after = ELECTIONS_AFTER * (electionTicks + electionSpreadTicks) * tick;
  const end = Math.max(inMicros(endsAt), ...own.map(({ at }) => at - startsAt + after));
  const run = new CuedRun(kit.world(spec), kit.build, startsAt, null, kit.parts(spec.config, null).callIn);
  const director = new Director(run, steps, own);
  director.tell(end);
  return {
    commands: run.commands,
    own: director.done,
    refused: director.refused,
    leftOut: director.leftOut,
    endsAt: startsAt + end,
  };
}
