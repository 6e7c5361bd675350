import type { Truth } from "../../../systems/contract/truth.ts";
import { LeaseTruth } from "../../../systems/kubernetes/truth.ts";
import type { LabConfig } from "../../config.ts";

export const truth = ({ lock }: LabConfig): Truth => new LeaseTruth(lock);
