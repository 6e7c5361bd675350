/** The candidate whose key has the lowest create revision leads. */
import type { LabConfig } from "../../config.ts";
import { EtcdTruth, type Truth } from "../../truth.ts";

export const truth = (config: LabConfig): Truth => new EtcdTruth(config.lock, "prefix");
