/** What a lab can choose of each system's servers. */
import { RELEASES as ETCD } from "../etcd/releases.ts";
import { RELEASES as REDIS } from "../redis/releases.ts";
import { RELEASES as ZOOKEEPER } from "../zookeeper/releases.ts";
import type { Family } from "./lock.ts";

interface Servers {
  readonly name: string;
  /** The newest first. */
  readonly releases: readonly [string, ...string[]];
  /** Of a lab's `setup`. */
  readonly switches: readonly ("checkpoints" | "durable")[];
}

export const SERVERS_OF: Readonly<Record<Family, Servers>> = {
  etcd: { name: "etcd", releases: ETCD, switches: ["checkpoints"] },
  zookeeper: { name: "ZooKeeper", releases: ZOOKEEPER, switches: [] },
  redis: { name: "Redis", releases: REDIS, switches: ["durable"] },
};
