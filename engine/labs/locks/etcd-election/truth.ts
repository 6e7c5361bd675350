/** The candidate whose key has the lowest create revision leads. */
import type { Truth } from "../../../systems/contract/oracle.ts";
import { EtcdTruth } from "../../../systems/etcd/oracle.ts";
import type { LabConfig } from "../../config.ts";

export const truth = (config: LabConfig): Truth => new EtcdTruth(config.lock, "prefix");
