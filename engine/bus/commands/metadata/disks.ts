/** Schemas, fuzz generators and UI strings for disk faults. */
import { MS } from "../../../base/units.ts";
import type { DiskQuality } from "../../command.ts";
import type { MetadataTable } from "../entry.ts";
import { diskQuality, integer, processId } from "../ranges.ts";
import { allMembers, someMember, type RandomFault } from "../random-fault.ts";

export const DISKS_METADATA = {
  disk: {
    range: { process: processId(), quality: diskQuality() },
    generators: {
      disk: { weight: 3, commands: (fuzz) => [{ type: "disk", process: someMember(fuzz), quality: badDisk(fuzz) }] },
    },
    calm: (fuzz) =>
      allMembers(fuzz).map((process) => ({ type: "disk", process, quality: { ...fuzz.disk, tornWrites: true } })),
    strings: { "command.disk": ["Change its disk's speed", "更改磁盘速度"] },
  },
  wipe: {
    range: { process: processId() },
    generators: "Raft does not tolerate the loss of durable data",
    strings: {
      "command.wipe": ["Wipe its disk", "清空磁盘"],
      "note.wiped": [
        "The disk of {process} is wiped. If it restarts as the same member, it panics when the leader refers to the lost entries.",
        "{process} 的磁盘被清空。如果以原来的身份重启，一旦领导者用到已丢失的条目，它就会异常终止。",
      ],
      "fault.wiped": ["wiped", "清空"],
    },
  },
  corrupt: {
    range: { process: processId(), back: integer(1) },
    generators: "Raft does not tolerate disk corruption",
    strings: {
      "command.corrupt": ["Flip a bit on its disk", "翻转磁盘上的一个比特"],
      "note.corrupted": ["A bit flipped on the disk of {process}.", "{process} 的磁盘上有一位翻转。"],
      "fault.corrupted": ["bit flipped", "一位翻转"],
    },
  },
} as const satisfies Partial<MetadataTable>;

function badDisk({ rng, election }: RandomFault): DiskQuality {
  const fsyncMax = rng.between(1 * MS, election);
  return { fsyncMin: rng.between(1, fsyncMax), fsyncMax, tornWrites: rng.below(3) > 0 };
}
