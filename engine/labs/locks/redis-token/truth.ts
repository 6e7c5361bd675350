/** The token that the primary has holds. */
import type { Oracle } from "../../../systems/contract/oracle.ts";
import { RedisOracle } from "../../../systems/redis/oracle.ts";
import { type LabConfig, serverIds } from "../../config.ts";

export const truth = (config: LabConfig): Oracle => new RedisOracle(config.lock, "value", serverIds(config));
