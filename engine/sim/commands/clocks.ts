/** A process's clocks go wrong. */
import { HOUR, type Micros, SECOND } from "../../base/units.ts";
import type { Command, ProcessId } from "../command.ts";
import { known, within } from "./checks.ts";
import type { Entries } from "./entry.ts";
import { integer, processId } from "./ranges.ts";
import { allMembers, someMember } from "./storm.ts";

declare module "../command.ts" {
  interface Commands {
    /** `driftPpm`: how many millionths faster (or slower, below 0) they run from now on. Only the calendar jumps. */
    clock: { process: ProcessId; driftPpm: number; jumpUs: Micros };
  }
}

export const DRIFT_PPM_MAX = 500_000;

export const CLOCKS = {
  clock: {
    range: { process: processId(), driftPpm: integer(-DRIFT_PPM_MAX, DRIFT_PPM_MAX), jumpUs: integer(-HOUR, HOUR) },
    check: ({ process, driftPpm, jumpUs }, world) =>
      known(process, world) ??
      within("driftPpm", driftPpm, -DRIFT_PPM_MAX, DRIFT_PPM_MAX) ??
      within("jumpUs", jumpUs, -HOUR, HOUR),
    carryOut({ process, driftPpm, jumpUs }, { core, machines }) {
      const cell = core.cell(process);
      cell.clock.drift(core.now, driftPpm);
      cell.clock.jump(jumpUs);
      if (cell.state === "running") machines.setWake(cell, cell.wakeAwake);
      core.tell(cell, { type: "clock", driftPpm, jumpUs });
    },
    notes: { clock: "fault" },
    storms: {
      "clock-drift": {
        weight: 2,
        commands: (storm) => [clock(someMember(storm), storm.rng.between(-200_000, 200_000), 0)],
      },
      "clock-jump": {
        weight: 1,
        commands: (storm) => [clock(someMember(storm), 0, storm.rng.between(-60, 60) * SECOND)],
      },
    },
    calm: (storm) => allMembers(storm).map((process) => clock(process, 0, 0)),
    words: {
      "command.clock": ["Change its clock", "更改时钟"],
      "note.clock": ["The clock of {process} was changed.", "{process} 的时钟已改变。"],
      "fault.clock": ["clock changed", "时钟改变"],
    },
  },
} as const satisfies Partial<Entries>;

function clock(process: ProcessId, driftPpm: number, jumpUs: Micros): Command {
  return { type: "clock", process, driftPpm, jumpUs };
}
