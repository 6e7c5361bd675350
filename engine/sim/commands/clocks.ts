/** The command that makes a process's clock drift or jump. */
import { HOUR, type Micros } from "../../base/units.ts";
import { known, within } from "./checks.ts";
import type { Handlers } from "./entry.ts";

declare module "../command.ts" {
  interface Commands {
    /** `driftPpm`: parts per million by which the clocks run fast (slow if negative). Only the wall clock jumps. */
    clock: { process: ProcessId; driftPpm: number; jumpUs: Micros };
  }
}

export const DRIFT_PPM_MAX = 500_000;

export const CLOCKS = {
  clock: {
    check: ({ process, driftPpm, jumpUs }, sim) =>
      known(process, sim) ??
      within("driftPpm", driftPpm, -DRIFT_PPM_MAX, DRIFT_PPM_MAX) ??
      within("jumpUs", jumpUs, -HOUR, HOUR),
    execute({ process, driftPpm, jumpUs }, { core, machines }) {
      const proc = core.processOf(process);
      proc.clock.drift(core.now, driftPpm);
      proc.clock.jump(jumpUs);
      if (proc.state === "running") machines.setWake(proc, proc.wakeAwake);
      core.emit(proc, { type: "clock", driftPpm, jumpUs });
    },
    combine(active, process) {
      const [largest] = active.toSorted((a, b) => Math.abs(b.driftPpm) - Math.abs(a.driftPpm));
      return { type: "clock", process, driftPpm: largest?.driftPpm ?? 0, jumpUs: 0 };
    },
    notes: { clock: "fault" },
  },
} as const satisfies Partial<Handlers>;
