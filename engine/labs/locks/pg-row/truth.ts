import { rowName } from "../../../postgres/events.ts";
import type { Truth } from "../../../systems/contract/truth.ts";
import { SessionTruth } from "../../../systems/postgres/session-truth.ts";
import type { LabConfig } from "../../config.ts";

export const truth = ({ lock }: LabConfig): Truth => new SessionTruth(rowName("jobs", lock));
