// The interface through which a run's recording is limited in size (see `gateway/bounded-record.ts`).

import type { Command } from "../bus/command.ts";
import type { RunPosition } from "./position.ts";
import type { RunLimits } from "./run-file.ts";

export interface HashedPosition extends RunPosition {
  readonly hash: string;
}

/** Ends a run's record while the run continues. The unrecorded part cannot be replayed. */
export interface RecordGuard {
  readonly limits: RunLimits;
  /** The last recorded position. Null while the whole run is recorded. */
  readonly end: HashedPosition | null;
  /** Returns whether the command is recorded. If it is the first that is not, the record ends at `before`. */
  admit(command: Command, before: HashedPosition): boolean;
  /** Reports the run's furthest position, because events also count against the limit. */
  onAdvance(head: HashedPosition): void;
  /** Reports that the run has dropped its unrecorded part. */
  onRewind(): void;
}
