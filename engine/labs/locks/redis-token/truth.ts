/** The token that the primary has holds. */
import { type LabConfig, serverIds, WALL_AT_START } from "../../config.ts";
import { RedisTruth, type Truth } from "../../truth.ts";

export const truth = (config: LabConfig): Truth =>
  new RedisTruth(config.lock, "value", serverIds(config), WALL_AT_START);
