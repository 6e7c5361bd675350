/** The node with the lowest number holds. */
import type { Truth } from "../../../systems/contract/truth.ts";
import { ZooKeeperTruth } from "../../../systems/zookeeper/truth.ts";
import { ZK_ROOT } from "../../../zookeeper/recipes.ts";
import type { LabConfig } from "../../config.ts";

export const truth = (config: LabConfig): Truth => new ZooKeeperTruth(ZK_ROOT, config.lock);
