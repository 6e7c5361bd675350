import { rowName } from "../../../systems/postgres/core/events.ts";
import type { Truth } from "../../../systems/contract/oracle.ts";
import { SessionTruth } from "../../../systems/postgres/session-oracle.ts";
import type { LabConfig } from "../../config.ts";

export const truth = ({ lock }: LabConfig): Truth => new SessionTruth(rowName("jobs", lock));
