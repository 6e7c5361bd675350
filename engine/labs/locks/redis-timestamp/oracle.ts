/** The oracle: the client that set the key first or took it over holds the lock, until the time that it wrote. */
import type { Oracle } from "../../../systems/contract/oracle.ts";
import { RedisOracle } from "../../../systems/redis/oracle.ts";
import { type LabConfig, serverIds } from "../../config.ts";

export const oracle = (config: LabConfig): Oracle => new RedisOracle(config.lock, "timestamp", serverIds(config));
