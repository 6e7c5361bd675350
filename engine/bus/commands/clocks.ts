/** The commands that make a process's clock drift or jump, and that skip idle time. */
import { type Micros, WEEK } from "../../base/units.ts";
import { known, within } from "./checks.ts";
import type { Handlers } from "./entry.ts";

declare module "../command.ts" {
  interface Commands {
    /** `driftPpm`: parts per million by which the clocks run fast (slow if negative). Only the wall clock jumps. */
    clock: { process: ProcessId; driftPpm: number; jumpUs: Micros };
    /** No timer of a running process fires for this long. Leases and keys go on ageing, as during a pause. */
    skip: { span: Micros };
  }
}

export const DRIFT_PPM_MAX = 500_000;
/** A jump must be able to pass the longest TTL. */
export const JUMP_MAX: Micros = 2 * WEEK;

export const CLOCKS = {
  clock: {
    check: ({ process, driftPpm, jumpUs }, sim) =>
      known(process, sim) ??
      within("driftPpm", driftPpm, -DRIFT_PPM_MAX, DRIFT_PPM_MAX) ??
      within("jumpUs", jumpUs, -JUMP_MAX, JUMP_MAX),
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
  skip: {
    check: ({ span }) => within("span", span, 1, WEEK),
    execute({ span }, { core, machines }) {
      for (const proc of core.processes.values()) {
        if (proc.state !== "running") continue;
        proc.clock.skip(core.now, core.now + span);
        machines.setWake(proc, proc.wakeAwake);
      }
    },
  },
} as const satisfies Partial<Handlers>;
