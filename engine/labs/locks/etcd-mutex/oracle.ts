/** The oracle: the key with the lowest create revision under the lock's prefix holds the lock. */
import type { Oracle } from "../../../systems/contract/oracle.ts";
import { EtcdOracle } from "../../../systems/etcd/oracle.ts";
import type { LabConfig } from "../../config.ts";

export const oracle = (config: LabConfig): Oracle => new EtcdOracle(config.lock, "prefix");
