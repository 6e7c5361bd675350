/** Whom all the others depend on: the leader, or the primary where servers stand in no election. */
import type { ProcessId } from "../../../engine/index.ts";
import type { Mirror } from "./mirror.ts";
import { leaderId } from "./selectors.ts";

/** `none`: servers that each stand alone, as Redlock's do. */
export type LeaderKind = "leader" | "primary" | "none";

export const leaderKind = ({ lab }: Mirror): LeaderKind => {
  if (lab === null || lab.servers.length === 0) return "leader";
  return lab.independent ? "none" : "primary";
};

/** Whether the servers run Raft, and its rules are judged: Redis' do not. */
export const runsRaft = (view: Mirror): boolean => leaderKind(view) === "leader";

export const leaderOrPrimary = (view: Mirror): ProcessId | null => {
  const kind = leaderKind(view);
  if (kind === "leader") return leaderId(view);
  return kind === "none" ? null : (view.lab?.primaries.findLast(({ to }) => to === null)?.server ?? null);
};
