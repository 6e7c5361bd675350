/**
 * Types and helpers for the fuzzer's random faults (`verify/fuzz`). A generator may return invalid commands; the
 * simulator rejects them.
 */
import type { Rng } from "../../base/rng.ts";
import type { Micros } from "../../base/units.ts";
import type { Command, DiskQuality, LinkQuality, MessageId, ProcessId, RaftSettings } from "../command.ts";
import type { LifecycleState } from "../sim-process.ts";

export interface RandomFaultContext {
  stateOf(id: ProcessId): LifecycleState | null;
  readonly messages: MessageId;
}

export interface CommandGenerator {
  /** Relative frequency among the faults that a seed enables. */
  readonly weight: number;
  /** Enabled for every seed. Default: for half of the seeds. */
  readonly always?: true;
  /** Lock fuzzing skips it: it repairs a fault, needs Raft, or picks a message by its number. */
  readonly clusterOnly?: true;
  /** Only the fuzzer of a system that supports the command enables it. */
  readonly isOptIn?: true;
  readonly commands: (fuzz: RandomFault, sim: RandomFaultContext) => readonly Command[];
}

export interface RandomFault {
  readonly rng: Rng;
  /** The initial members. */
  readonly members: readonly ProcessId[];
  readonly clients: readonly ProcessId[];
  readonly settings: RaftSettings;
  readonly network: LinkQuality;
  readonly disk: DiskQuality;
  /** The shortest election timeout. */
  readonly election: Micros;
  readonly driftPpm: readonly [min: number, max: number];
  /** The largest clock jump, in seconds. */
  readonly jumpMax: number;
  readonly held: MessageId[];
  /** Members that were told to stop since the last repair. */
  readonly stopped: ProcessId[];
  /** Members spawned during the run, and members chosen for removal (each once, never the first). */
  readonly spawned: ProcessId[];
  readonly removed: ProcessId[];
  /** Whether the last fault phase has ended. */
  isOver: boolean;
}

export function pick<T>(rng: Rng, items: readonly T[]): T {
  return items[rng.below(items.length)] as T;
}

export function someMember({ rng, members }: RandomFault): ProcessId {
  return pick(rng, members);
}

export function allMembers({ members, spawned }: RandomFault): ProcessId[] {
  return [...members, ...spawned];
}
