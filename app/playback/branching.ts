/** The part of `Playback` that creates and compares branches: runs that share their past with the current one. */
import type { Both, Branch, Branches, Command, Micros, RunRecording } from "../../engine/index.ts";
import type { Localized } from "../../engine/api/replay.ts";

export interface Branching {
  /** The "What if" branches that are worth offering at the current position. */
  alternatives(): Promise<readonly Alternative[]>;
  /** Pauses, creates the alternative's branch, and compares the run with it. */
  whatIf(alternative: Alternative["id"]): Promise<void>;
  /** Pauses and compares the run with an existing branch. Undefined ends the comparison. */
  compare(branch: number | undefined): void;
  /** The current run and the branch that it is compared with, or null. */
  comparedRuns(): Promise<ComparedRuns | null>;
  switchBranch(branch: number): Promise<void>;
  /** Renames or deletes stored branches. A replay stores none, because its story defines them. */
  setBranches?(branches: Branches): Promise<void>;
}

export interface Alternative {
  /** In a live run: the time of the commands to leave out, or the name of one of the story's branches. */
  readonly id: Micros | string;
  readonly label: BranchLabel;
}

/** The key of a UI string, or a text from the story. */
export type BranchLabel =
  | "addFence"
  | "keepRule"
  | "bothEndings"
  | "asFirst"
  | "undone"
  | "withoutFirst"
  | { readonly without: ActionKind }
  | { readonly goBack: "crash" | "pause" | "cut-off" | "other" }
  | { readonly text: Localized };

export interface ComparedRuns {
  readonly runs: readonly [current: RunRecording, other: Branch & Pick<RunRecording, "spec">];
  /** Replaces the name that would be derived from a run's commands. */
  readonly labels?: Both<BranchLabel | undefined>;
  /** The time up to which the runs should be compared. */
  readonly until: Micros;
  readonly canSwitch: boolean;
}

const SETTINGS = ["fence", "fenceReads", "unfence", "rule", "poll", "unpoll"] as const;
const FAULTS = ["crash", "pause", "cut", "drop"] as const;

/** A command's category, by which branches are named. `poll` turns pre-vote on, and `rule` disables a safety rule. */
export type ActionKind =
  (typeof SETTINGS | typeof FAULTS)[number] | "delay" | "clock" | "back" | "heal" | "ask" | "other";

const KINDS: Partial<Record<Command["type"], ActionKind>> = {
  crash: "crash",
  "lose-site": "crash",
  pause: "pause",
  restart: "back",
  "restore-site": "back",
  resume: "back",
  cut: "cut",
  partition: "cut",
  heal: "heal",
  drop: "drop",
  hold: "delay",
  clock: "clock",
  write: "ask",
  read: "ask",
  console: "ask",
};

export function kindOf(command: Command): ActionKind {
  if (command.type === "fence") return command.on ? (command.reads ? "fenceReads" : "fence") : "unfence";
  if (command.type === "settings" && (command.settings.broken?.length ?? 0) > 0) return "rule";
  if (command.type === "settings" && command.settings.preVote !== undefined)
    return command.settings.preVote ? "poll" : "unpoll";
  return KINDS[command.type] ?? "other";
}

export const isFault = (kind: ActionKind): boolean => FAULTS.some((fault) => fault === kind);
export const isSetting = (kind: ActionKind): boolean => SETTINGS.some((setting) => setting === kind);
