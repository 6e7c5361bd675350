/** Schemas, fuzz generators and UI strings for clock faults. */
import { type Micros, SECOND, WEEK } from "../../../base/units.ts";
import type { Command, ProcessId } from "../../command.ts";
import type { MetadataTable } from "../entry.ts";
import { integer, processId } from "../ranges.ts";
import { allMembers, someMember } from "../random-fault.ts";
import { DRIFT_PPM_MAX, JUMP_MAX } from "../clocks.ts";

export const CLOCKS_METADATA = {
  clock: {
    range: {
      process: processId(),
      driftPpm: integer(-DRIFT_PPM_MAX, DRIFT_PPM_MAX),
      jumpUs: integer(-JUMP_MAX, JUMP_MAX),
    },
    generators: {
      "clock-drift": {
        weight: 2,
        commands: (fuzz) => [clock(someMember(fuzz), fuzz.rng.between(...fuzz.driftPpm), 0)],
      },
      "clock-jump": {
        weight: 1,
        commands: (fuzz) => [clock(someMember(fuzz), 0, fuzz.rng.between(-fuzz.jumpMax, fuzz.jumpMax) * SECOND)],
      },
    },
    calm: (fuzz) => allMembers(fuzz).map((process) => clock(process, 0, 0)),
    strings: {
      "command.clock": ["Change its clock", "更改时钟"],
      "note.clock": ["The clock of {process} was changed.", "{process} 的时钟已改变。"],
      "fault.clock": ["clock changed", "时钟改变"],
    },
  },
  skip: {
    range: { span: integer(1, WEEK) },
    generators: "It is not a fault. The fault search uses it for locks with a long TTL.",
    strings: { "command.skip": ["Skip idle time", "跳过空闲时间"] },
  },
} as const satisfies Partial<MetadataTable>;

function clock(process: ProcessId, driftPpm: number, jumpUs: Micros): Command {
  return { type: "clock", process, driftPpm, jumpUs };
}
