/** What random campaigns (`verify/fuzz`) draw commands from. One that makes no sense is refused, which is fine. */
import type { Rng } from "../../base/rng.ts";
import type { Micros } from "../../base/units.ts";
import type { CellState } from "../cell.ts";
import type { Command, DiskQuality, LinkQuality, MessageId, ProcessId, Settings } from "../command.ts";

export interface RandomFaultContext {
  stateOf(id: ProcessId): CellState | null;
  readonly messages: MessageId;
}

export interface Act {
  /** How often, compared with the others, when the seed uses it. */
  readonly weight: number;
  /** Half of the seeds use it, or each of them does. */
  readonly always?: true;
  /** Lock fuzzing skips it: it repairs a fault, needs Raft, or picks a message by its number. */
  readonly clusterOnly?: true;
  readonly commands: (storm: RandomFault, world: RandomFaultContext) => readonly Command[];
}

export interface RandomFault {
  readonly rng: Rng;
  /** As the run began. */
  readonly members: readonly ProcessId[];
  readonly clients: readonly ProcessId[];
  readonly settings: Settings;
  readonly network: LinkQuality;
  readonly disk: DiskQuality;
  /** The shortest election timeout. */
  readonly election: Micros;
  readonly driftPpm: readonly [min: number, max: number];
  /** The largest clock jump, in seconds. */
  readonly jumpMax: number;
  readonly held: MessageId[];
  /** Those that were switched on since; those that are to be removed, once each, never the first. */
  readonly spawned: ProcessId[];
  readonly removed: ProcessId[];
  /** The last storm is over. */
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
