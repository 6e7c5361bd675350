/** The runtime implementation of each system listed in `about.ts`. */
import type { MachineCheck } from "../../check/checks.ts";
import type { ClusterSystem, LockSystem } from "../contract/system.ts";
import { checkStore } from "../etcd/invariants.ts";
import { ETCD } from "../etcd/system.ts";
import { KUBERNETES } from "../kubernetes/system.ts";
import { POSTGRES } from "../postgres/system.ts";
import { REDIS } from "../redis/system.ts";
import { REGISTER } from "../register/system.ts";
import { ZOOKEEPER } from "../zookeeper/system.ts";
import type { BackingSystem, SystemName } from "./about.ts";

export const CLUSTER_SYSTEMS: Readonly<Record<SystemName, ClusterSystem>> = { register: REGISTER, etcd: ETCD };
/** Only etcd's store has events of its own to check. Kubernetes runs on it. */
export const MACHINE_CHECK: MachineCheck = checkStore;
export const LOCK_SYSTEMS: Readonly<Record<BackingSystem, LockSystem>> = {
  etcd: ETCD,
  zookeeper: ZOOKEEPER,
  redis: REDIS,
  postgres: POSTGRES,
  kubernetes: KUBERNETES,
};
