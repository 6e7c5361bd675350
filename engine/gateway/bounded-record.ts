/** Stops recording when the run file would exceed its limits. The cluster keeps serving afterwards. */
import type { HashedPosition, RecordGuard } from "../run/record-guard.ts";
import type { RunLimits } from "../run/run-file.ts";
import type { Command } from "../bus/command.ts";
import { RECORD_LIMITS, RecordLimit } from "./record-limit.ts";

export class BoundedRecord implements RecordGuard {
  readonly limits: RunLimits;
  end: HashedPosition | null = null;
  /** Counts the commands of all branches, because they share one file and one heap. */
  readonly #size: RecordLimit;
  readonly #onEnd: (() => void) | undefined;

  constructor(limits: RunLimits = RECORD_LIMITS, onEnd?: () => void) {
    this.limits = limits;
    this.#size = new RecordLimit(limits);
    this.#onEnd = onEnd;
  }

  admit(command: Command, before: HashedPosition): boolean {
    if (this.end === null && !this.#size.admit(command)) this.#endAt(before);
    return this.end === null;
  }

  onAdvance(head: HashedPosition): void {
    if (this.end === null && head.n >= this.limits.events) this.#endAt(head);
  }

  onRewind(): void {
    this.end = null;
  }

  #endAt(end: HashedPosition): void {
    this.end = end;
    this.#onEnd?.();
  }
}
