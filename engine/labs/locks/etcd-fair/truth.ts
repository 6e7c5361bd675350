/** The key with the lowest create revision under the lock's name holds. */
import type { Truth } from "../../../systems/contract/oracle.ts";
import { EtcdTruth } from "../../../systems/etcd/oracle.ts";
import type { LabConfig } from "../../config.ts";

export const truth = (config: LabConfig): Truth => new EtcdTruth(config.lock, "prefix");
