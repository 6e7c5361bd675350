/** Whoever set the key first or took it over holds, until the time that they wrote. */
import { type LabConfig, serverIds, WALL_AT_START } from "../../config.ts";
import { RedisTruth, type Truth } from "../../truth.ts";

export const truth = (config: LabConfig): Truth =>
  new RedisTruth(config.lock, "timestamp", serverIds(config), WALL_AT_START);
