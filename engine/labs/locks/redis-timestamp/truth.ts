/** Whoever set the key first or took it over holds, until the time that they wrote. */
import type { Truth } from "../../../systems/contract/oracle.ts";
import { RedisTruth } from "../../../systems/redis/oracle.ts";
import { type LabConfig, serverIds } from "../../config.ts";

export const truth = (config: LabConfig): Truth => new RedisTruth(config.lock, "timestamp", serverIds(config));
