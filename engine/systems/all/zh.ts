/** The systems' words in Chinese. */
import { zhEtcd } from "../etcd/zh.ts";
import { zhPostgres } from "../postgres/zh.ts";
import { zhRedis } from "../redis/zh.ts";
import { zhZooKeeper } from "../zookeeper/zh.ts";

export const zhSystems = { ...zhEtcd, ...zhPostgres, ...zhRedis, ...zhZooKeeper };
