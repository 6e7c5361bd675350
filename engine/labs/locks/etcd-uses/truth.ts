/** Nobody holds; the keys under the name are shown in order of their creation. */
import type { LabConfig } from "../../config.ts";
import { EtcdTruth, type Truth } from "../../truth.ts";

export const truth = (config: LabConfig): Truth => new EtcdTruth(config.lock, "prefix");
