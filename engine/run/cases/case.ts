/**
 * Types and builders for cases that show why a Raft rule exists. A case is a few commands for a small cluster; its
 * text is in the app's dictionaries under `story.<id>` and `story.<id>.about`.
 *
 * Each has two variants. In "broken", the first command disables a rule or picks an unsafe setting, and an anomaly
 * follows. In the control, "kept", that command takes the settings in `kept`, and no anomaly occurs.
 */
import { assert } from "../../base/assert.ts";
import { type Micros, MS } from "../../base/units.ts";
import type { InvariantName } from "../../invariants/violation.ts";
import type { BrokenRule, Command, ProcessId, RaftSettings, Recorded } from "../../bus/command.ts";
import { DEFAULT_CONFIG, type RunConfig, type RunSpec } from "../config.ts";

/** A visible failure, whether or not an invariant check caught its cause. */
export type Anomaly =
  | { readonly type: "two-leaders-of-a-term" }
  /** No leader is ever elected, although a majority is running and connected. */
  | { readonly type: "no-leader" }
  /** A healthy leader was replaced. */
  | { readonly type: "leader-deposed" }
  /** An acknowledged write is missing from the newest leader's log. */
  | { readonly type: "lost-write"; readonly value: string }
  /** Two running state machines have the same applied index but different values. */
  | { readonly type: "machines-differ" }
  /** A read has no answer at the end, although the cluster has a leader. */
  | { readonly type: "unanswered-read" }
  /** A client read this value after a newer write was acknowledged. */
  | { readonly type: "stale-read"; readonly value: string };

/** A case as a command log, which a run can replay from the start. */
export interface RecordedStory {
  readonly spec: RunSpec;
  readonly commands: readonly Recorded[];
}

export interface StoryCommand {
  readonly at: Micros;
  readonly command: Command;
}

export interface RuleCase {
  readonly id: string;
  /** The rule that the case disables; null if it compares two supported settings. */
  readonly rule: BrokenRule | null;
  readonly spec: RunSpec;
  /** In order of time. The first is a `settings`. */
  readonly commands: readonly StoryCommand[];
  /** The settings that the control variant overrides. */
  readonly kept: Partial<RaftSettings>;
  readonly endsAt: Micros;
  readonly expect: {
    /** The sequence of leaders that the case's text describes. */
    readonly leaders?: readonly ProcessId[];
    /** The first invariant violated; null if the anomaly violates none. */
    readonly violation: InvariantName | null;
    readonly harm: Anomaly;
  };
}

export type RuleVariant = "broken" | "kept";

/** The commands of one variant. */
export function commandsOf({ commands, kept }: RuleCase, variant: RuleVariant): readonly StoryCommand[] {
  const [first, ...rest] = commands;
  assert(first?.command.type === "settings", "a story must begin with a settings command");
  if (variant === "broken") return commands;
  return [{ at: first.at, command: { type: "settings", settings: { ...first.command.settings, ...kept } } }, ...rest];
}

// ── story builders ──

export const N1 = "n1" as ProcessId;
export const N2 = "n2" as ProcessId;
export const N3 = "n3" as ProcessId;
export const N4 = "n4" as ProcessId;
export const N5 = "n5" as ProcessId;
export const N6 = "n6" as ProcessId;
export const N7 = "n7" as ProcessId;
export const C1 = "c1" as ProcessId;
export const C2 = "c2" as ProcessId;
export const C3 = "c3" as ProcessId;

/** Every message takes 10 ms and every fsync 2 ms, so that a case can place a command between two of them. */
export const STEADY: Pick<RunConfig, "network" | "disk"> = {
  network: { ...DEFAULT_CONFIG.network, latencyMin: 10 * MS, latencyMax: 10 * MS },
  disk: { ...DEFAULT_CONFIG.disk, fsyncMin: 2 * MS, fsyncMax: 2 * MS },
};

/** Three members, one client, the paper's timing. */
export function cluster(seed: number, config: Partial<RunConfig> = {}): RunSpec {
  return { seed, config: { ...DEFAULT_CONFIG, members: 3, ...config } };
}

/** Schedules a command at `ms` milliseconds of virtual time. */
export function atMs(ms: number, command: Command): StoryCommand {
  return { at: ms * MS, command };
}

const DEFAULT_SETTINGS: RaftSettings = { preVote: false, checkQuorum: true, readOnly: "safe", broken: [] };

/** A case's first command: applies the default settings with these overrides at `ms`. */
export function configure(ms: number, settings: Partial<RaftSettings>): StoryCommand {
  return atMs(ms, { type: "settings", settings: { ...DEFAULT_SETTINGS, ...settings } });
}

export function breakRule(ms: number, rule: BrokenRule, settings: Partial<RaftSettings> = {}): StoryCommand {
  return configure(ms, { ...settings, broken: [rule] });
}

export function write(ms: number, value: string, member: ProcessId | null, client = C1): StoryCommand {
  return atMs(ms, { type: "write", client, member, value });
}

export function read(ms: number, member: ProcessId, client = C1): StoryCommand {
  return atMs(ms, { type: "read", client, member, serializable: false });
}

export function partition(ms: number, ...groups: (readonly ProcessId[])[]): StoryCommand {
  return atMs(ms, { type: "partition", groups });
}

export function timeOut(ms: number, process: ProcessId): StoryCommand {
  return atMs(ms, { type: "time-out", process });
}

export function heal(ms: number): StoryCommand {
  return atMs(ms, { type: "heal" });
}

export function crash(ms: number, process: ProcessId): StoryCommand {
  return atMs(ms, { type: "crash", process });
}

export function restart(ms: number, process: ProcessId): StoryCommand {
  return atMs(ms, { type: "restart", process });
}
