/** The configuration of a run. Every field has a range, which `app/playback/live` and `engine/run` enforce. */
import { MS } from "../base/units.ts";
import type { LabConfig } from "../labs/config.ts";
import type { SystemName } from "../systems/all/about.ts";
import type { ClusterConfig } from "../systems/contract/config.ts";

export interface RunConfig extends ClusterConfig {
  /** Default: the register. */
  readonly system?: SystemName;
  /** Set for a lock lab. `members` then counts its servers, and the lab defines the clients. */
  readonly lab?: LabConfig;
}

export const DEFAULT_CONFIG: RunConfig = {
  members: 5,
  timing: "paper",
  preVote: false,
  checkQuorum: true,
  network: { latencyMin: 8 * MS, latencyMax: 16 * MS, lossPerMillion: 0, duplicatePerMillion: 0, reorderPerMillion: 0 },
  disk: { fsyncMin: 1 * MS, fsyncMax: 3 * MS, tornWrites: true },
  clients: 1,
};

/** Together with a command log, this determines a run. */
export interface RunSpec {
  /** An integer in [0, 2^53). */
  readonly seed: number;
  readonly config: RunConfig;
  /** Set only for a run that an older engine recorded. The run and all its branches keep that engine's rules. */
  readonly engine?: number;
}
