/** Nobody holds; the keys under the name are shown in order of their creation. */
import type { Truth } from "../../../systems/contract/oracle.ts";
import { EtcdTruth } from "../../../systems/etcd/oracle.ts";
import type { LabConfig } from "../../config.ts";

export const truth = (config: LabConfig): Truth => new EtcdTruth(config.lock, "prefix");
