/** The run config for external clients: etcd's default timing, with the latencies of a single machine. */
import { DEFAULT_CONFIG, type RunSpec } from "../scenario/config.ts";
import type { EtcdRelease } from "../systems/etcd/core/releases.ts";

/** All members' stores share one heap, so etcd's NOSPACE alarm must fire before that is full. */
const QUOTA_BYTES = 64 * 1024 * 1024;

/** @param ports one for each member */
export function gatewaySpec(seed: number, ports: readonly number[], release?: EtcdRelease): RunSpec {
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
