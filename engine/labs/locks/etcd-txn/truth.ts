/** The lease that the one key is attached to holds. */
import type { LabConfig } from "../../config.ts";
import { EtcdTruth, type Truth } from "../../truth.ts";

export const truth = (config: LabConfig): Truth => new EtcdTruth(config.lock, "key");
