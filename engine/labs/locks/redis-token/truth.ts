/** The token that the primary has holds. */
import type { Truth } from "../../../systems/contract/oracle.ts";
import { RedisTruth } from "../../../systems/redis/oracle.ts";
import { type LabConfig, serverIds } from "../../config.ts";

export const truth = (config: LabConfig): Truth => new RedisTruth(config.lock, "value", serverIds(config));
