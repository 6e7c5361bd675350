/**
 * The list of systems. The files beside this one gather what runs, what is shown and what is said of them: apart, so that a
 * worker carries no words and a form no servers.
 */
import { ABOUT_ETCD } from "../etcd/about.ts";
import { ABOUT_KUBERNETES } from "../kubernetes/about.ts";
import { ABOUT_POSTGRES } from "../postgres/about.ts";
import { ABOUT_REDIS } from "../redis/about.ts";
import { ABOUT_ZOOKEEPER } from "../zookeeper/about.ts";

/** Those that a run can be about. */
export const SYSTEM_NAMES = ["register", "etcd"] as const;
export type SystemName = (typeof SYSTEM_NAMES)[number];

/** Those that locks can be kept on. */
export const SERVERS_OF = {
  etcd: ABOUT_ETCD,
  zookeeper: ABOUT_ZOOKEEPER,
  redis: ABOUT_REDIS,
  postgres: ABOUT_POSTGRES,
  kubernetes: ABOUT_KUBERNETES,
};
export type Family = keyof typeof SERVERS_OF;
export const FAMILIES = Object.keys(SERVERS_OF) as readonly Family[];
