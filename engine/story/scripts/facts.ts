/** Builders for the facts about servers and processes that many scripts use. */
import type { ProcessId } from "../../bus/command.ts";
import { all, type Fact, not } from "../facts.ts";

export const LEADERLESS: Fact = { is: "leaderless" };
export const HAS_LEADER = not(LEADERLESS);
export const QUORUM: Fact = { is: "majority" };
export const CONNECTED: Fact = { is: "connected" };
export const LEADER_STOPPED: Fact = { is: "leader-stopped" };

export const runs = (who: ProcessId): Fact => ({ is: "runs", who });
export const down = (who: ProcessId): Fact => ({ is: "down", who });
export const paused = (who: ProcessId): Fact => ({ is: "frozen", who });
export const leads = (who: ProcessId): Fact => ({ is: "leads", who });
export const isolated = (who: ProcessId): Fact => ({ is: "reaches", who, count: 1 });
export const copies = (entry: string, count: number): Fact => ({ is: "copies", entry, count });
export const confirmed = (value: string): Fact => ({ is: "call", does: "write", value, outcome: "done" });
export const votedFor = (candidate: ProcessId, ...voters: readonly ProcessId[]): Fact =>
  all(...voters.map((who): Fact => ({ is: "voted", who, for: candidate })));
export const hasLog = (who: ProcessId, terms: readonly number[]): Fact => ({ is: "log", who, terms });
/** The terms in the logs of n1, n2 and so on. */
export const haveLogs = (...logs: readonly (readonly number[])[]): Fact =>
  all(...logs.map((terms, i) => hasLog(`n${i + 1}` as ProcessId, terms)));
export const nextIndex = (who: ProcessId, index: number): Fact => ({ is: "next-index", who, index });
export const matchIndex = (who: ProcessId, index: number): Fact => ({ is: "match-index", who, index });
export const commitIndex = (who: ProcessId, index: number): Fact => ({ is: "commit-index", who, index });
