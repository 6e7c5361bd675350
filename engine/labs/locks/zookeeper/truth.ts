/** The node with the lowest number holds. */
import type { Truth } from "../../../systems/contract/oracle.ts";
import { ZooKeeperTruth } from "../../../systems/zookeeper/oracle.ts";
import { ZK_ROOT } from "../../../systems/zookeeper/core/recipes.ts";
import type { LabConfig } from "../../config.ts";

export const truth = (config: LabConfig): Truth => new ZooKeeperTruth(ZK_ROOT, config.lock);
