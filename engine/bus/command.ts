/**
 * Commands: the faults and requests that can be applied to a simulation. A run is fully determined by its seed, its
 * config and a list of commands.
 *
 * A command that is invalid in the current state returns a `Refusal` and is not recorded. Messages are identified by
 * the id that the network assigned, and links by their two ends, one direction at a time.
 */
import type { Brand } from "../base/brand.ts";
import type { Micros } from "../base/units.ts";

/** The id of a simulated process: a member ("n1") or a client ("c1"). */
export type ProcessId = Brand<string, "ProcessId">;
/**
 * Returns `n1`, `n2` … or `c1`, `c2` …. Using each as a property key makes the JavaScript engine intern it, so the id
 * comparisons at every event are pointer comparisons.
 */
export function processIds(kind: "n" | "c", count: number): ProcessId[] {
  return Array.from({ length: count }, (_, i) => Object.keys({ [kind + (i + 1)]: 0 })[0] as ProcessId);
}

/** Checks the syntax only, not that the process exists. */
export function isProcessId(text: string): text is ProcessId {
  return /^[a-z][a-z0-9-]{0,15}$/.test(text);
}

export const MEMBERS_MAX = 9;

/** Messages are numbered from 1, in the order in which they are sent. */
export type MessageId = number;

/** One direction of a link. */
export interface LinkEnds {
  readonly from: ProcessId;
  readonly to: ProcessId;
}

/** The map key for one direction of a link. */
export function linkKey(link: LinkEnds): string {
  return `${link.from}>${link.to}`;
}

/** Latency and failure rates of a link. Probabilities are in millionths. */
export interface LinkQuality {
  readonly latencyMin: Micros;
  readonly latencyMax: Micros;
  readonly lossPerMillion: number;
  readonly duplicatePerMillion: number;
  /** The probability that a message may overtake earlier ones. At 0 the link is FIFO. */
  readonly reorderPerMillion: number;
}

export interface DiskQuality {
  readonly fsyncMin: Micros;
  readonly fsyncMax: Micros;
  /** Whether a crash may leave part of an unsynced write on disk: a torn record, which the WAL must detect. */
  readonly tornWrites: boolean;
}

/** Raft options that can be changed during a run. A restarted member uses the current values. */
export interface RaftSettings {
  readonly preVote: boolean;
  readonly checkQuorum: boolean;
  /** How a leader confirms its leadership before it serves a read. */
  readonly readOnly: "safe" | "lease-based";
  /** Raft rules that are deliberately disabled, to show why they exist. Empty by default; the UI warns otherwise. */
  readonly broken: readonly BrokenRule[];
}

/**
 * Bugs that can be switched on for teaching. Each disables one Raft rule; `raft/broken.ts` and the replica describe the
 * rule and the consequence.
 */
export const BROKEN_RULES = [
  "forget-vote",
  "answer-before-fsync",
  "vote-without-log-check",
  "commit-old-term-by-counting",
  "commit-without-majority",
  "append-without-matching",
  "keep-conflicting-entries",
  "ignore-higher-term",
  "same-election-timeouts",
  "change-majority-at-once",
  "count-learners",
  "read-without-quorum",
  "read-before-first-commit",
  "skip-no-op",
] as const;
export type BrokenRule = (typeof BROKEN_RULES)[number];

/** One operation of a change of membership. */
export interface MembershipStep {
  readonly operation: "add-voter" | "add-learner" | "remove";
  readonly id: ProcessId;
}

/**
 * Console input. `line`: a command line, or input for the running command. `run`: a command as an argument list, with
 * piped stdin (one character per byte; null reads from the keyboard). `eof`: Ctrl-D. `interrupt`: Ctrl-C.
 */
export type ConsoleInput =
  | { readonly do: "line"; readonly text: string }
  | { readonly do: "run"; readonly args: readonly string[]; readonly stdin: string | null }
  /** Like `line`, but the lines after a blocking command go on in another terminal. */
  | { readonly do: "paste"; readonly text: string }
  /** Like `paste`, but never input for a running command. */
  | { readonly do: "submit"; readonly text: string }
  | { readonly do: "type"; readonly text: string }
  | { readonly do: "eof" }
  | { readonly do: "interrupt" };

/** The fields of each command, by type. Each file in `commands/` augments this interface next to its handlers. */
export interface Commands {}

export type CommandType = keyof Commands;
export type CommandOf<Type extends CommandType> = { readonly type: Type } & Readonly<Commands[Type]>;
export type Command = { [Type in CommandType]: CommandOf<Type> }[CommandType];

/** Why a command was rejected. `rule` is the error code, for which the UI has a message. */
export type CommandRefusal =
  | { readonly rule: "unknown-process"; readonly process: string }
  | { readonly rule: "already-down"; readonly process: ProcessId }
  | { readonly rule: "already-running"; readonly process: ProcessId }
  | { readonly rule: "already-present"; readonly process: ProcessId }
  | { readonly rule: "already-paused"; readonly process: ProcessId }
  | { readonly rule: "not-paused"; readonly process: ProcessId }
  | { readonly rule: "must-be-down"; readonly process: ProcessId }
  | { readonly rule: "not-a-member"; readonly process: ProcessId }
  | { readonly rule: "disk-too-short"; readonly process: ProcessId; readonly bytes: number }
  | { readonly rule: "not-a-client"; readonly process: ProcessId }
  | { readonly rule: "member-down"; readonly process: ProcessId }
  | { readonly rule: "client-busy"; readonly process: ProcessId }
  | { readonly rule: "no-leader" }
  | { readonly rule: "no-such-message"; readonly message: MessageId }
  | { readonly rule: "message-is-held"; readonly message: MessageId }
  | { readonly rule: "message-not-held"; readonly message: MessageId }
  /** Connections are ordered and reliable: only data segments can be held or dropped, and none can be duplicated. */
  | { readonly rule: "message-on-connection"; readonly message: MessageId }
  | { readonly rule: "no-such-link"; readonly from: string; readonly to: string }
  | { readonly rule: "links-already-cut" }
  | { readonly rule: "nothing-to-mend" }
  | { readonly rule: "site-down" | "site-running"; readonly site: string }
  /** The command is malformed: a field is out of range, empty or too long. */
  | { readonly rule: "invalid"; readonly field: string; readonly problem: string };

/**
 * A recorded command. It applies after event `n`, at virtual time `at`. Both are needed because time passes between
 * events, and messages that the command sends depend on the exact time.
 */
export interface Recorded {
  readonly n: number;
  readonly at: Micros;
  readonly command: Command;
}
