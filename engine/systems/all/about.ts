/**
 * The registry of simulated systems. Their runtime code and view types are listed in separate files in this folder, so
 * that a worker does not bundle UI strings and a form does not bundle servers.
 */
import { ABOUT_ETCD } from "../etcd/about.ts";
import { ABOUT_KUBERNETES } from "../kubernetes/about.ts";
import { ABOUT_POSTGRES } from "../postgres/about.ts";
import { ABOUT_REDIS } from "../redis/about.ts";
import { ABOUT_ZOOKEEPER } from "../zookeeper/about.ts";

/** The systems that can run as a standalone cluster. */
export const SYSTEM_NAMES = ["register", "etcd"] as const;
export type SystemName = (typeof SYSTEM_NAMES)[number];

/** The systems that can back a lock lab. */
export const SYSTEM_INFO = {
  etcd: ABOUT_ETCD,
  zookeeper: ABOUT_ZOOKEEPER,
  redis: ABOUT_REDIS,
  postgres: ABOUT_POSTGRES,
  kubernetes: ABOUT_KUBERNETES,
};
export type BackingSystem = keyof typeof SYSTEM_INFO;
export const BACKING_SYSTEMS = Object.keys(SYSTEM_INFO) as readonly BackingSystem[];
