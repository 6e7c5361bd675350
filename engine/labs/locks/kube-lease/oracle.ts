/** The oracle: the holder is the one that the Lease object names. */
import type { Oracle } from "../../../systems/contract/oracle.ts";
import { LeaseOracle } from "../../../systems/kubernetes/oracle.ts";
import type { LabConfig } from "../../config.ts";

export const oracle = ({ lock }: LabConfig): Oracle => new LeaseOracle(lock);
