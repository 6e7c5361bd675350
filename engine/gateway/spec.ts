/** The run that real programs meet: etcd's own timing, on a network and disks as quick as one machine's. */
import type { Release } from "../systems/etcd/core/releases.ts";
import { DEFAULT_CONFIG, type RunSpec } from "../scenario/config.ts";

/** Every member's store is in one heap: etcd's own alarm comes before that is full. */
const QUOTA_BYTES = 64 * 1024 * 1024;

/** @param ports one for each member */
export function gatewaySpec(seed: number, ports: readonly number[], release?: Release): RunSpec {
  return {
    seed,
    config: {
      ...DEFAULT_CONFIG,
      system: "etcd",
      members: ports.length,
      timing: "etcd",
      preVote: true,
      clients: 0,
      network: { ...DEFAULT_CONFIG.network, latencyMin: 200, latencyMax: 400 },
      disk: { ...DEFAULT_CONFIG.disk, fsyncMin: 200, fsyncMax: 500 },
      snapshotEntries: 10_000,
      etcd: { ...(release && { release }), quotaBytes: QUOTA_BYTES, console: true, outside: { ports } },
    },
  };
}
