/** The oracle: the lease that the lock key is attached to holds the lock. */
import type { Oracle } from "../../../systems/contract/oracle.ts";
import { EtcdOracle } from "../../../systems/etcd/oracle.ts";
import type { LabConfig } from "../../config.ts";

export const oracle = (config: LabConfig): Oracle => new EtcdOracle(config.lock, "key");
