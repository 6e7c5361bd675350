/** The oracle: the candidate whose key has the lowest create revision is the leader. */
import type { Oracle } from "../../../systems/contract/oracle.ts";
import { EtcdOracle } from "../../../systems/etcd/oracle.ts";
import type { LabConfig } from "../../config.ts";

export const oracle = (config: LabConfig): Oracle => new EtcdOracle(config.lock, "prefix");
