/** A member's disk is made slow, emptied or damaged. */
import { present } from "../../base/assert.ts";
import { MS } from "../../base/units.ts";
import { isDown } from "../cell.ts";
import type { DiskQuality, ProcessId, Refusal } from "../command.ts";
import type { Insides } from "../insides.ts";
import { member, unless, within } from "./checks.ts";
import type { Entries } from "./entry.ts";
import { diskQuality, FSYNC_MAX, integer, processId } from "./ranges.ts";
import { allMembers, someMember, type Storm } from "./storm.ts";

declare module "../command.ts" {
  interface Commands {
    disk: { process: ProcessId; quality: DiskQuality };
    /** The disk of a member that is down is emptied. */
    wipe: { process: ProcessId };
    /** One bit of the newest file of a member that is down turns over, `back` bytes before its end. */
    corrupt: { process: ProcessId; back: number };
  }
}

export const DISKS = {
  disk: {
    range: { process: processId(), quality: diskQuality() },
    check: ({ process, quality: { fsyncMin, fsyncMax } }, world) =>
      member(process, world) ??
      within("fsyncMin", fsyncMin, 1, FSYNC_MAX) ??
      within("fsyncMax", fsyncMax, fsyncMin, FSYNC_MAX),
    carryOut({ process, quality }, { core, machines }) {
      const cell = core.cell(process);
      cell.diskQuality = quality;
      core.tell(cell, { type: "disk", quality });
      machines.hastenSyncs(cell);
    },
    storms: {
      disk: { weight: 3, commands: (storm) => [{ type: "disk", process: someMember(storm), quality: badDisk(storm) }] },
    },
    calm: (storm) =>
      allMembers(storm).map((process) => ({ type: "disk", process, quality: { ...storm.disk, tornWrites: true } })),
    words: { "command.disk": ["Change its disk's speed", "更改磁盘速度"] },
  },
  wipe: {
    range: { process: processId() },
    check: ({ process }, world) => memberThatIsDown(process, world),
    carryOut({ process }, { core }) {
      const cell = core.cell(process);
      cell.disk.wipe();
      core.tell(cell, { type: "wiped" });
    },
    notes: { wiped: "harm" },
    storms: "Raft promises nothing where a disk forgets",
    words: {
      "command.wipe": ["Wipe its disk", "清空磁盘"],
      "note.wiped": [
        "The disk of {process} is wiped. If it restarts as the same member, it panics once the leader counts on entries that are gone.",
        "{process} 的磁盘被清空。如果以原来的身份重启，一旦领导者用到已丢失的条目，它就会异常终止。",
      ],
      "fault.wiped": ["wiped", "清空"],
    },
  },
  corrupt: {
    range: { process: processId(), back: integer(1) },
    check({ process, back }, world) {
      const bytes = world.core.cells.get(process)?.disk.read().at(-1)?.bytes.length ?? 0;
      return (
        memberThatIsDown(process, world) ??
        within("back", back, 1, Number.MAX_SAFE_INTEGER) ??
        unless(back <= bytes, { rule: "disk-too-short", process, bytes })
      );
    },
    carryOut({ process, back }, { core }) {
      const cell = core.cell(process);
      const file = present(cell.disk.read().at(-1), "checked: the disk has a file");
      const offset = file.bytes.length - back;
      const bit = cell.diskRng.below(8);
      cell.disk.flip(file.name, offset, bit);
      core.tell(cell, { type: "corrupted", file: file.name, offset, bit });
    },
    notes: { corrupted: "harm" },
    storms: "Raft promises nothing where a disk lies",
    words: {
      "command.corrupt": ["Flip a bit on its disk", "翻转磁盘上的一个比特"],
      "note.corrupted": ["A bit on the disk of {process} turned over.", "{process} 的磁盘上有一位翻转。"],
      "fault.corrupted": ["bit flipped", "一位翻转"],
    },
  },
} as const satisfies Partial<Entries>;

function memberThatIsDown(process: ProcessId, world: Insides): Refusal | null {
  return member(process, world) ?? unless(isDown(world.core.cell(process).state), { rule: "must-be-down", process });
}

function badDisk({ rng, election }: Storm): DiskQuality {
  const fsyncMax = rng.between(1 * MS, election);
  return { fsyncMin: rng.between(1, fsyncMax), fsyncMax, tornWrites: rng.below(3) > 0 };
}
