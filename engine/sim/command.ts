/**
 * What a person can do to a world. A run is a seed, a config and a list of these; nothing else comes in from outside.
 *
 * A command that makes no sense now is answered with a `Refusal` and is not recorded. Messages are named by the number
 * that the network gave them, links by their two ends, one direction at a time.
 */
import type { Brand } from "../base/brand.ts";
import type { Micros } from "../base/units.ts";

/** A process of the world: a member ("n1") or a client ("c1"). */
export type ProcessId = Brand<string, "ProcessId">;
/**
 * `n1`, `n2` … or `c1`, `c2` …, each the very string that is the name of a property. There is one of each of those in an
 * engine, so that ids, which are compared at every event, are compared by where they stand and not letter by letter.
 */
export function processIds(kind: "n" | "c", count: number): ProcessId[] {
  return Array.from({ length: count }, (_, i) => Object.keys({ [kind + (i + 1)]: 0 })[0] as ProcessId);
}

/** Whether a text has the shape of a process's name. Whether there is such a process, a world says. */
export function isProcessId(text: string): text is ProcessId {
  return /^[a-z][a-z0-9-]{0,15}$/.test(text);
}

export const MEMBERS_MAX = 9;

/** The number of a message in one run, from 1 up, in order of sending. */
export type MessageId = number;

/** One direction of a link. */
export interface LinkEnds {
  readonly from: ProcessId;
  readonly to: ProcessId;
}

/** Names a direction in maps. */
export function linkKey(link: LinkEnds): string {
  return `${link.from}>${link.to}`;
}

/** How datagrams fare on a link. Probabilities in millionths. */
export interface LinkQuality {
  readonly latencyMin: Micros;
  readonly latencyMax: Micros;
  readonly lossPerMillion: number;
  readonly duplicatePerMillion: number;
  /** The chance that a message may overtake those before it; without it a link keeps order. */
  readonly reorderPerMillion: number;
}

export interface DiskQuality {
  readonly fsyncMin: Micros;
  readonly fsyncMax: Micros;
  /** Whether a crash may leave a part of the last, not yet fsynced write: the torn record that a WAL must find. */
  readonly tornWrites: boolean;
}

/** How members run, and may be told to run otherwise while they do. A member that restarts takes the present ones. */
export interface Settings {
  readonly preVote: boolean;
  readonly checkQuorum: boolean;
  /** How a leader makes sure that it still leads before it answers a read. */
  readonly readOnly: "safe" | "lease-based";
  /** Rules that are switched off, to show what they are for. None by default, and loudly marked when there are any. */
  readonly broken: readonly BrokenRule[];
}

/**
 * The mistakes that teach. Each names a rule that a member no longer keeps; what goes wrong then, and where the rule
 * stands, is told in `raft/broken.ts` and in the replica.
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
] as const;
export type BrokenRule = (typeof BROKEN_RULES)[number];

/** One operation of a change of membership. */
export interface MembershipStep {
  readonly operation: "add-voter" | "add-learner" | "remove";
  readonly id: ProcessId;
}

/**
 * What a person does at a console. `line`: a command line, or input for the command that runs. `run`: a command by its
 * words, with what is piped into it (bytes, one character
 * each; null: it reads from the keyboard). `eof`: Ctrl-D. `interrupt`: Ctrl-C.
 */
export type ConsoleInput =
  | { readonly do: "line"; readonly text: string }
  | { readonly do: "run"; readonly args: readonly string[]; readonly stdin: string | null }
  | { readonly do: "type"; readonly text: string }
  | { readonly do: "eof" }
  | { readonly do: "interrupt" };

/** The fields of each command, by its type. Each file of `commands/` adds its own, beside their entries. */
export interface Commands {}

export type CommandType = keyof Commands;
export type CommandOf<Type extends CommandType> = { readonly type: Type } & Readonly<Commands[Type]>;
export type Command = { [Type in CommandType]: CommandOf<Type> }[CommandType];

/** Why a command was not carried out. `rule` names it; the page has a sentence for each. */
export type Refusal =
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
  /** A connection keeps order and loses nothing: only data that travels on it can be held or dropped, and nothing doubled. */
  | { readonly rule: "message-on-connection"; readonly message: MessageId }
  | { readonly rule: "no-such-link"; readonly from: string; readonly to: string }
  | { readonly rule: "links-already-cut" }
  | { readonly rule: "nothing-to-mend" }
  /** The command itself is malformed: a figure out of range, an empty value, one too long. */
  | { readonly rule: "invalid"; readonly field: string; readonly problem: string };

/**
 * A command in a recording: it applies when the world has processed event `n` and its clock has come to `at`. Both are
 * needed: time passes between two events, and what a command sends leaves at an instant of that time.
 */
export interface Recorded {
  readonly n: number;
  readonly at: Micros;
  readonly command: Command;
}
