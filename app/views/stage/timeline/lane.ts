/** The view model of a timeline, which a replay and a live run both produce. */
import type { LaneBand } from "../../../shared/draw/lanes.ts";

type BandKind =
  | "holds"
  | "wrong"
  | "unaware"
  | "woken"
  | "waits"
  | "frozen"
  | "leads"
  | "asks"
  | "granted"
  | "denied"
  | "committed"
  | "pending"
  | "down"
  | "split"
  | "value"
  | "stored"
  | "written"
  | "lost"
  | "refused";

export interface TimelineBand extends LaneBand<BandKind> {
  readonly label: string;
}

export interface TimelineLane {
  readonly name: string;
  readonly bands: readonly TimelineBand[];
  /** The lane shows the story's subject, so small images keep it. */
  readonly main: boolean;
  /** The lane is one of many, and has no room for labels. */
  readonly thin?: boolean;
}
