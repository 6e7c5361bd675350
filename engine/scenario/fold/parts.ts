/** What a run's system adds to the picture of members, logs and messages. */
import type { ProcessId } from "../../sim/command.ts";
import type { ClusterConfig } from "../../systems/contract/config.ts";
import type { PartFold, PartFolds, PartStates } from "../../systems/contract/fold.ts";
import type { ClusterSystem, System } from "../../systems/contract/system.ts";

export interface Parts extends Pick<System, "describe" | "callIn"> {
  /** Those that have a place on the stage. */
  readonly clients: readonly ProcessId[];
  /** The last is what the run is about, and only its notes are told: a lab does not tell of its servers' leases. */
  readonly folds: PartFolds;
}

export function partsOf(
  { describe, callIn, cluster, folds }: ClusterSystem,
  config: ClusterConfig,
  saved: PartStates,
): Parts {
  const clients = cluster(config).flatMap(({ id, kind }) => (kind === "client" ? [id] : []));
  return { describe, callIn, clients, folds: folds?.(config, saved) ?? {} };
}

/** What each fold gives, by its id; without those that give null. */
export function fromEach({ folds }: Parts, take: (fold: PartFold<unknown>) => unknown): object {
  const taken = Object.entries<PartFold<unknown>>(folds).map(([id, fold]) => [id, take(fold)] as const);
  return Object.fromEntries(taken.filter(([, value]) => value !== null));
}
