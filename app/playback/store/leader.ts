/** Finds the Raft leader, or the primary of a system that holds no elections. */
import type { ProcessId } from "../../../engine/index.ts";
import type { Mirror } from "./mirror.ts";
import { leaderId } from "./selectors.ts";

/** `none` is for independent servers, such as Redlock's. */
export type LeaderKind = "leader" | "primary" | "none";

export const leaderKind = ({ lab }: Mirror): LeaderKind => {
  if (lab === null || lab.servers.length === 0) return "leader";
  return lab.independent ? "none" : "primary";
};

/** Whether the servers run Raft, so that its invariants are checked. */
export const runsRaft = (view: Mirror): boolean => leaderKind(view) === "leader";

export const leaderOrPrimary = (view: Mirror): ProcessId | null => {
  const kind = leaderKind(view);
  if (kind === "leader") return leaderId(view);
  return kind === "none" ? null : (view.lab?.primaries.findLast(({ to }) => to === null)?.server ?? null);
};
