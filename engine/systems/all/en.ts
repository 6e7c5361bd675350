/** The systems' words in English. */
import { enEtcd } from "../etcd/en.ts";
import { enPostgres } from "../postgres/en.ts";
import { enRedis } from "../redis/en.ts";
import { enZooKeeper } from "../zookeeper/en.ts";

export const enSystems = { ...enEtcd, ...enPostgres, ...enRedis, ...enZooKeeper };
