/** The systems' words in English. */
import { enEtcd } from "../etcd/en.ts";

export const enSystems = { ...enEtcd };
