/** The oracle: the holder is the session that has the row lock. */
import { rowName } from "../../../systems/postgres/core/events.ts";
import { SessionOracle } from "../../../systems/postgres/session-oracle.ts";
import type { LabConfig } from "../../config.ts";

export const oracle = ({ lock }: LabConfig): SessionOracle => new SessionOracle(rowName("jobs", lock));
