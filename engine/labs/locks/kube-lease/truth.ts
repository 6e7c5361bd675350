import type { Truth } from "../../../systems/contract/oracle.ts";
import { LeaseTruth } from "../../../systems/kubernetes/oracle.ts";
import type { LabConfig } from "../../config.ts";

export const truth = ({ lock }: LabConfig): Truth => new LeaseTruth(lock);
