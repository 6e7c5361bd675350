/** The oracle: the token stored on a majority of the servers holds the lock. */
import type { Oracle } from "../../../systems/contract/oracle.ts";
import { RedisOracle } from "../../../systems/redis/oracle.ts";
import { type LabConfig, serverIds } from "../../config.ts";

export const oracle = (config: LabConfig): Oracle => new RedisOracle(config.lock, "majority", serverIds(config));
