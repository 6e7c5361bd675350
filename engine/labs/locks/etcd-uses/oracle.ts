/** The oracle: there is no holder. The keys under the prefix are listed by create revision. */
import type { Oracle } from "../../../systems/contract/oracle.ts";
import { EtcdOracle } from "../../../systems/etcd/oracle.ts";
import type { LabConfig } from "../../config.ts";

export const oracle = (config: LabConfig): Oracle => new EtcdOracle(config.lock, "prefix");
