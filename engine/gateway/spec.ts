/** The run config for external clients: etcd's default timing, with the latencies of a single machine. */
import { DEFAULT_CONFIG, type RunSpec } from "../run/config.ts";
import type { FreeTimers } from "../systems/contract/timers.ts";
import type { EtcdOptions } from "../systems/etcd/about.ts";

/** All members' stores share one heap, so by default etcd's NOSPACE alarm fires before that is full. */
const QUOTA_BYTES = 64 * 1024 * 1024;

type Settings = {
  readonly [Name in "release" | "quotaBytes" | "maxRequestBytes" | "maxTxnOps"]?: EtcdOptions[Name] | undefined;
} & { readonly timers?: FreeTimers | undefined };

/** @param ports one for each member */
export function gatewaySpec(seed: number, ports: readonly number[], settings: Settings = {}): RunSpec {
  const { release, maxRequestBytes, maxTxnOps, timers } = settings;
  // As in etcd, 0 means the default, and a negative number turns the quota off.
  const quotaBytes = Math.max(-1, settings.quotaBytes || QUOTA_BYTES);
  const limits = { quotaBytes, ...(maxRequestBytes && { maxRequestBytes }), ...(maxTxnOps && { maxTxnOps }) };
  return {
    seed,
    config: {
      ...DEFAULT_CONFIG,
      system: "etcd",
      members: ports.length,
      timing: "etcd",
      ...(timers && { timers }),
      preVote: true,
      clients: 0,
      network: { ...DEFAULT_CONFIG.network, latencyMin: 200, latencyMax: 400 },
      disk: { ...DEFAULT_CONFIG.disk, fsyncMin: 200, fsyncMax: 500 },
      snapshotEntries: 10_000,
      etcd: { ...(release && { release }), ...limits, console: true, outside: { ports } },
    },
  };
}
