/**
 * What a run starts from, besides its seed. Everything has a range; `app/playback/live` and `scenario` refuse what is outside.
 */
import { MS } from "../base/units.ts";
import type { LabConfig } from "../labs/config.ts";
import type { SystemName } from "../systems/all/about.ts";
import type { ClusterConfig } from "../systems/contract/config.ts";

export interface RunConfig extends ClusterConfig {
  /** The register when left out. */
  readonly system?: SystemName;
  /** A lock lab: then `members` are its servers, and its clients are its own. */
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

/** The start of a recording, and the whole of it once its commands are added. */
export interface RunSpec {
  /** An integer of [0, 2^53). */
  readonly seed: number;
  readonly config: RunConfig;
  /** Set only for a run that an older engine recorded. The run and all its branches keep that engine's rules. */
  readonly engine?: number;
}
