/**
 * The runtime implementation of each system listed in `about.ts`. The player's build generates its own form of this file
 * (`scripts/vite/systems.ts`), and expects each `system.ts` to export its folder's name in capitals.
 */
import type { ClusterSystem, LockSystem } from "../contract/system.ts";
import { ETCD } from "../etcd/system.ts";
import { KUBERNETES } from "../kubernetes/system.ts";
import { POSTGRES } from "../postgres/system.ts";
import { REDIS } from "../redis/system.ts";
import { REGISTER } from "../register/system.ts";
import { ZOOKEEPER } from "../zookeeper/system.ts";
import type { BackingSystem, SystemName } from "./about.ts";

export const CLUSTER_SYSTEMS: Readonly<Record<SystemName, ClusterSystem>> = { register: REGISTER, etcd: ETCD };
export const LOCK_SYSTEMS: Readonly<Record<BackingSystem, LockSystem>> = {
  etcd: ETCD,
  zookeeper: ZOOKEEPER,
  redis: REDIS,
  postgres: POSTGRES,
  kubernetes: KUBERNETES,
};
