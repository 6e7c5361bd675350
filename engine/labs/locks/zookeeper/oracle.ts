/** The oracle: the node with the lowest sequence number holds the lock. */
import type { Oracle } from "../../../systems/contract/oracle.ts";
import { ZooKeeperOracle } from "../../../systems/zookeeper/oracle.ts";
import { ZK_ROOT } from "../../../systems/zookeeper/core/recipes.ts";
import type { LabConfig } from "../../config.ts";

export const oracle = (config: LabConfig): Oracle =>
  new ZooKeeperOracle(ZK_ROOT, config.lock, config.variant === "by-text" ? "text" : "serial");
