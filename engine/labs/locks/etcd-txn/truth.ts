/** The lease that the one key is attached to holds. */
import type { Oracle } from "../../../systems/contract/oracle.ts";
import { EtcdOracle } from "../../../systems/etcd/oracle.ts";
import type { LabConfig } from "../../config.ts";

export const truth = (config: LabConfig): Oracle => new EtcdOracle(config.lock, "key");
