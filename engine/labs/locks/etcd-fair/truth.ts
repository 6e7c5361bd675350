/** The key with the lowest create revision under the lock's name holds. */
import type { LabConfig } from "../../config.ts";
import { EtcdTruth, type Truth } from "../../truth.ts";

export const truth = (config: LabConfig): Truth => new EtcdTruth(config.lock, "prefix");
