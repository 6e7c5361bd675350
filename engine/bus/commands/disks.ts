/** Commands that slow down, wipe or corrupt a member's disk. */
import { present } from "../../base/assert.ts";
import type { CommandRefusal, ProcessId } from "../command.ts";
import type { SimContext } from "../context.ts";
import { isDown } from "../sim-process.ts";
import { member, unless, within } from "./checks.ts";
import type { Handlers } from "./entry.ts";
import { FSYNC_MAX } from "./ranges.ts";

declare module "../command.ts" {
  interface Commands {
    disk: { process: ProcessId; quality: DiskQuality };
    /** Erases the disk of a member that is down. */
    wipe: { process: ProcessId };
    /** Flips one bit in the newest file of a member that is down, `back` bytes before the end. */
    corrupt: { process: ProcessId; back: number };
  }
}

export const DISKS = {
  disk: {
    check: ({ process, quality: { fsyncMin, fsyncMax } }, sim) =>
      member(process, sim) ??
      within("fsyncMin", fsyncMin, 1, FSYNC_MAX) ??
      within("fsyncMax", fsyncMax, fsyncMin, FSYNC_MAX),
    execute({ process, quality }, { core, machines }) {
      const proc = core.processOf(process);
      proc.diskQuality = quality;
      core.emit(proc, { type: "disk", quality });
      machines.shortenSyncs(proc);
    },
    combine: (active, process, quality) =>
      active.toSorted((a, b) => b.quality.fsyncMax - a.quality.fsyncMax)[0] ?? { type: "disk", process, quality },
  },
  wipe: {
    check: ({ process }, sim) => memberIsDown(process, sim),
    execute({ process }, { core }) {
      const proc = core.processOf(process);
      proc.disk.wipe();
      core.emit(proc, { type: "wiped" });
    },
    notes: { wiped: "harm" },
  },
  corrupt: {
    check({ process, back }, sim) {
      const bytes = sim.core.processes.get(process)?.disk.read().at(-1)?.bytes.length ?? 0;
      return (
        memberIsDown(process, sim) ??
        within("back", back, 1, Number.MAX_SAFE_INTEGER) ??
        unless(back <= bytes, { rule: "disk-too-short", process, bytes })
      );
    },
    execute({ process, back }, { core }) {
      const proc = core.processOf(process);
      const file = present(proc.disk.read().at(-1), "checked: the disk has a file");
      const offset = file.bytes.length - back;
      const bit = proc.diskRng.below(8);
      proc.disk.flip(file.name, offset, bit);
      core.emit(proc, { type: "corrupted", file: file.name, offset, bit });
    },
    notes: { corrupted: "harm" },
  },
} as const satisfies Partial<Handlers>;

function memberIsDown(process: ProcessId, sim: SimContext): CommandRefusal | null {
  return member(process, sim) ?? unless(isDown(sim.core.processOf(process).state), { rule: "must-be-down", process });
}
