/** Puts a description into a run's configuration, or takes it out. */
import type { RunConfig } from "../../../../engine/index.ts";
import { labRunConfig, withCluster, withoutCluster } from "../../../../engine/api/lock-labs.ts";
import { type ClusterDescription, membersIn } from "../../../../engine/api/topology.ts";
import { SUBJECT_SPECS } from "../../../playback/live/subjects.ts";

export function described(config: RunConfig, description: ClusterDescription): RunConfig {
  if (config.lab) return labRunConfig(withCluster(config.lab, description));
  const { topology, latency, timers, preVote, writer } = description;
  return {
    ...config,
    members: membersIn(topology.sites),
    topology,
    timers,
    preVote,
    network: { ...config.network, latencyMin: latency, latencyMax: latency },
    etcd: { ...config.etcd, services: false, writer },
  };
}

/** Resets only what a description sets, so the lock, the release and the quota stay. */
export function undescribed(config: RunConfig): RunConfig {
  if (config.lab) return labRunConfig(withoutCluster(config.lab));
  const { topology: _topology, timers: _timers, ...others } = config;
  const { writer: _writer, ...etcd } = config.etcd ?? {};
  const { members, preVote, network } = SUBJECT_SPECS.etcd.config;
  return { ...others, members, preVote, network, etcd: { ...etcd, services: true } };
}
