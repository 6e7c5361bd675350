/**
 * Registers Kubernetes as a backing system for lock labs. Each control plane node has an API server and an etcd member.
 */
import { NEWEST } from "../etcd/core/releases.ts";
import { processProgram } from "../../bus/program.ts";
import type { LockSystem } from "../contract/system.ts";
import { type EtcdProcessConfig, servers } from "../etcd/cluster.ts";
import { ControlPlaneNode } from "./control-plane.ts";
import { callIn, describeKubernetes } from "./describe.ts";
import { KubernetesDriver } from "./driver.ts";
import { KubernetesFold } from "./fold.ts";
import { TERMINAL } from "./terminal.ts";

const NODE = processProgram(
  "kubernetes",
  "member",
  (config: EtcdProcessConfig, env) => new ControlPlaneNode(config, env),
);

export const KUBERNETES: LockSystem = {
  programs: [NODE],
  describe: describeKubernetes,
  folds: (_config, saved) => ({ etcd: new KubernetesFold(null, saved.etcd) }),
  servers: (wanted) =>
    servers({ ...wanted, release: NEWEST }).map(({ id, config }) => NODE.spec(id, config as EtcdProcessConfig)),
  anyServer: true,
  driver: (config, env) => new KubernetesDriver(config.servers, env),
  terminal: TERMINAL,
  callIn,
};
