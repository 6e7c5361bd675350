/** The token that most of the servers have holds. */
import type { Truth } from "../../../systems/contract/truth.ts";
import { RedisTruth } from "../../../systems/redis/truth.ts";
import { type LabConfig, serverIds } from "../../config.ts";

export const truth = (config: LabConfig): Truth => new RedisTruth(config.lock, "majority", serverIds(config));
