/** The token that most of the servers have holds. */
import type { Truth } from "../../../systems/contract/oracle.ts";
import { RedisTruth } from "../../../systems/redis/oracle.ts";
import { type LabConfig, serverIds } from "../../config.ts";

export const truth = (config: LabConfig): Truth => new RedisTruth(config.lock, "majority", serverIds(config));
