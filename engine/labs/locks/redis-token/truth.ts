/** The token that the primary has holds. */
import type { Truth } from "../../../systems/contract/truth.ts";
import { RedisTruth } from "../../../systems/redis/truth.ts";
import { type LabConfig, serverIds } from "../../config.ts";

export const truth = (config: LabConfig): Truth => new RedisTruth(config.lock, "value", serverIds(config));
