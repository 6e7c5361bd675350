/** The systems' words in Chinese. */
import { zhEtcd } from "../etcd/zh.ts";

export const zhSystems = { ...zhEtcd };
