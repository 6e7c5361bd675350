/**
 * Asks for snapshots when the Raft logs grow large. etcd takes one every so many entries, whatever their size, but here
 * all members' logs and disks share one heap.
 */
import type { ProcessId } from "../bus/command.ts";
import type { TraceEvent } from "../bus/events.ts";

export class LogCompactor {
  readonly #members = new Map<ProcessId, { logBytes: number; storeBytes: number }>();
  readonly #logBytesMin: number;

  constructor(logBytesMin: number) {
    this.#logBytesMin = logBytesMin;
  }

  add({ process, event }: TraceEvent): void {
    if (
      process === null ||
      (event.type !== "wrote" && event.type !== "etcd-figures" && event.type !== "snapshot-taken")
    )
      return;
    const member = this.#members.get(process) ?? { logBytes: 0, storeBytes: 0 };
    this.#members.set(process, member);
    if (event.type === "etcd-figures") member.storeBytes = event.dbSizeInUse;
    else if (event.type === "snapshot-taken") member.logBytes = 0;
    else if (event.file.startsWith("wal-")) member.logBytes += event.bytes;
  }

  /** A snapshot copies the store, so it only saves memory once the log is much larger than the store. */
  takeDue(): ProcessId[] {
    const due = [...this.#members].filter(
      ([, { logBytes, storeBytes }]) => logBytes > Math.max(this.#logBytesMin, 2 * storeBytes),
    );
    for (const [, member] of due) member.logBytes = 0;
    return due.map(([id]) => id);
  }
}
