/** What runs of each system that `about.ts` lists. */
import type { ClusterSystem, LockSystem } from "../contract/system.ts";
import { ETCD } from "../etcd/system.ts";
import { KUBERNETES } from "../kubernetes/system.ts";
import { POSTGRES } from "../postgres/system.ts";
import { REDIS } from "../redis/system.ts";
import { REGISTER } from "../register/system.ts";
import { ZOOKEEPER } from "../zookeeper/system.ts";
import type { Family, SystemName } from "./about.ts";

export const CLUSTER_SYSTEMS: Readonly<Record<SystemName, ClusterSystem>> = { register: REGISTER, etcd: ETCD };
export const LOCK_SYSTEMS: Readonly<Record<Family, LockSystem>> = {
  etcd: ETCD,
  zookeeper: ZOOKEEPER,
  redis: REDIS,
  postgres: POSTGRES,
  kubernetes: KUBERNETES,
};
