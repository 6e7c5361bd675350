import type { Rejection } from "../challenge/claims.tsx";

export interface Verdict {
  /** `unjudged`: there is no answer to run, or the simulation failed. */
  readonly outcome: "solved" | "unsolved" | "unjudged";
  readonly reason?: Rejection;
  /** The faults that a "Break it" answer uses. */
  readonly faults?: number;
}
