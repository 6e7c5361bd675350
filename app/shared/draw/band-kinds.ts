/** What a band on a lane can mean, and how it looks. Timelines, images and the space-time diagram share this table. */
import type { SpanKind } from "../../../engine/index.ts";
import type { ColorToken } from "../styles/color-tokens.ts";

export type BandKind =
  | SpanKind
  /** The servers list the client as the holder, and it does not claim the lock. */
  | "listed"
  /** A write that the file accepted, or that the cluster committed. */
  | "accepted"
  /** A write that the file accepted, although it loses an update. */
  | "stale-write"
  /** A write that is neither committed nor lost yet. */
  | "undecided"
  /** A refused or lost write, a lost message, the loss of a lock, or a fault that has no duration. */
  | "failure"
  /** A wake-up or a repair. */
  | "signal"
  | "vote-granted"
  | "vote-denied"
  /** A key's value. `stored`: an entry that is on disk and not applied yet. */
  | "key"
  | "stored"
  /** In a figure, a fault has a row of its own. `frozen` is a pause. */
  | "disk-wait"
  | "frozen"
  | "network-fault"
  /** A member has not been started yet, or its machine is gone. */
  | "absent"
  | "stall"
  | "writes"
  | "failed-writes"
  /** Words beside other bands. */
  | "remark";

/** A look with a fill is a box. Any other is a line, which may start with a sign or lie above the lane. */
export interface BandLook {
  readonly edge: ColorToken;
  readonly fill?: ColorToken | "hatching";
  readonly line?: "dashed" | "dotted" | "none";
  readonly sign?: "dot" | "ring" | "cross" | "tick" | "diamond";
  readonly above?: true;
}

const LEADER: BandLook = { edge: "leading", fill: "leading-wash" };
const STALE: BandLook = { edge: "danger", fill: "hatching", line: "dashed" };
const NEUTRAL: BandLook = { edge: "mark", fill: "sunk" };
const APART: BandLook = { edge: "danger", line: "dotted", above: true };

export const BAND_LOOKS: Readonly<Record<BandKind, BandLook>> = {
  leader: LEADER,
  primary: LEADER,
  "stale-leader": STALE,
  candidate: { edge: "asking", fill: "asking-wash", line: "dashed" },
  paused: { edge: "ink-2", line: "dotted", above: true },
  down: { edge: "ink-2", line: "dotted", sign: "cross" },
  isolated: APART,
  partitioned: APART,
  replaced: APART,
  cut: APART,
  delayed: APART,
  holder: { edge: "keeping", fill: "keeping-wash" },
  "stale-holder": STALE,
  listed: { edge: "keeping-wash", fill: "keeping-wash" },
  "other-lock": NEUTRAL,
  working: NEUTRAL,
  waiting: { edge: "ink-2", line: "dotted" },
  value: { edge: "ink", sign: "dot" },
  accepted: { edge: "ink", sign: "dot" },
  "stale-write": { edge: "danger", sign: "dot" },
  undecided: { edge: "ink", line: "none", sign: "ring" },
  failure: { edge: "danger", line: "none", sign: "cross" },
  signal: { edge: "ink-2", line: "none", sign: "diamond" },
  "vote-granted": { edge: "asking", line: "none", sign: "tick" },
  "vote-denied": { edge: "ink-2", line: "none", sign: "cross" },
  key: { edge: "accent", fill: "accent-wash" },
  stored: { edge: "accent", fill: "paper", line: "dashed" },
  "disk-wait": NEUTRAL,
  frozen: { ...NEUTRAL, line: "dashed" },
  "network-fault": { edge: "danger", fill: "paper" },
  absent: { edge: "paper", fill: "paper" },
  stall: { edge: "danger-wash", fill: "danger-wash", line: "none" },
  writes: { edge: "ink-2", fill: "ink-2", line: "none" },
  "failed-writes": { edge: "danger", fill: "danger", line: "none" },
  remark: { edge: "ink-2", line: "none" },
};
