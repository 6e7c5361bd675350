/** The token that most of the servers have holds. */
import type { Oracle } from "../../../systems/contract/oracle.ts";
import { RedisOracle } from "../../../systems/redis/oracle.ts";
import { type LabConfig, serverIds } from "../../config.ts";

export const truth = (config: LabConfig): Oracle => new RedisOracle(config.lock, "majority", serverIds(config));
