/**
 * View model of a member's disk: its WAL segments and snapshots.
 *
 * It is parsed from the files, so it is fetched on demand (`Coordinator.disks`) and not sent with each frame.
 */
import type { ProcessId } from "../bus/command.ts";

/**
 * The number of records of each kind in a segment. The kinds are those of etcd (server/storage/wal), without its CRC
 * records.
 */
export interface RecordCounts {
  readonly metadata: number;
  readonly entry: number;
  readonly state: number;
  readonly snapshot: number;
}

interface FileFacts {
  /** As a real etcd would name it: 0000000000000001-0000000000000042.wal, 0000000000000003-0000000000000041.snap. */
  readonly name: string;
  /** Its name on this disk. */
  readonly file: string;
  readonly bytes: number;
  /** Length of the prefix that is fsynced and would survive a crash. */
  readonly durableBytes: number;
  /** Length of the invalid tail: a torn or corrupt record, or a whole snapshot with a bad checksum. */
  readonly badBytes: number;
}

export type DiskFileView =
  | (FileFacts & {
      readonly kind: "wal";
      readonly records: RecordCounts;
      /** Indexes of the first and last entries written; 0 if there are none. */
      readonly firstIndex: number;
      readonly lastIndex: number;
      /** The last entry that is durable here; 0 when none is. */
      readonly durableIndex: number;
    })
  | (FileFacts & {
      readonly kind: "snapshot";
      /** The last entry that the snapshot covers; 0/0 if the file is invalid. */
      readonly term: number;
      readonly index: number;
    });

export interface DiskView {
  readonly member: ProcessId;
  /** Snapshots first, then segments, each oldest first. */
  readonly files: readonly DiskFileView[];
}
