/** The system-specific additions to the view of members, logs and messages. */
import type { ProcessId } from "../../bus/command.ts";
import type { CloseUp } from "../../systems/contract/close-up.ts";
import type { ClusterConfig } from "../../systems/contract/config.ts";
import type { PartFold, PartFolds, PartStates } from "../../systems/contract/fold.ts";
import type { ClusterSystem, System } from "../../systems/contract/system.ts";

export interface Parts extends Pick<System, "describe" | "callIn"> {
  readonly trackWrites?: System["trackWrites"] | undefined;
  readonly logsAside?: System["logsAside"] | undefined;
  /** The clients shown on the stage. */
  readonly clients: readonly ProcessId[];
  /** Clients that are shown once they have been spawned. */
  readonly spareClients?: readonly ProcessId[];
  /** Only the last reducer's notes are shown, so that a lock lab does not report its servers' leases. */
  readonly folds: PartFolds;
  /** Only the recording of a replay calls this. */
  readonly closeUp?: () => CloseUp | undefined;
}

export function partsOf(
  { describe, callIn, cluster, folds, trackWrites, logsAside }: ClusterSystem,
  config: ClusterConfig,
  saved: PartStates,
): Parts {
  const all = cluster(config).filter(({ kind }) => kind === "client");
  const clients = all.flatMap(({ id, present }) => (present ? [id] : []));
  const spareClients = all.flatMap(({ id, present }) => (present ? [] : [id]));
  return { describe, callIn, trackWrites, logsAside, clients, spareClients, folds: folds?.(config, saved) ?? {} };
}

/** Maps each reducer with `take`, keyed by part id, and omits null results. */
export function fromEach({ folds }: Parts, take: (fold: PartFold<unknown>) => unknown): object {
  const taken = Object.entries<PartFold<unknown>>(folds).map(([id, fold]) => [id, take(fold)] as const);
  return Object.fromEntries(taken.filter(([, value]) => value !== null));
}
