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

export interface StoryBand extends LaneBand<BandKind> {
  readonly label: string;
}

export interface StoryLane {
  readonly name: string;
  readonly bands: readonly StoryBand[];
  /** The lane shows the story's subject, so small images keep it. */
  readonly main: boolean;
  /** The lane is one of many, and has no room for labels. */
  readonly thin?: boolean;
}
