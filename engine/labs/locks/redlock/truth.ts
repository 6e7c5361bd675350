/** The token that most of the servers have holds. */
import { type LabConfig, serverIds, WALL_AT_START } from "../../config.ts";
import { RedisTruth, type Truth } from "../../truth.ts";

export const truth = (config: LabConfig): Truth =>
  new RedisTruth(config.lock, "majority", serverIds(config), WALL_AT_START);
