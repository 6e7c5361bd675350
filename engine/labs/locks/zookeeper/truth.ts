/** The node with the lowest number holds. */
import { ZK_ROOT } from "../../../zookeeper/recipes.ts";
import type { LabConfig } from "../../config.ts";
import { type Truth, ZooKeeperTruth } from "../../truth.ts";

export const truth = (config: LabConfig): Truth => new ZooKeeperTruth(ZK_ROOT, config.lock);
