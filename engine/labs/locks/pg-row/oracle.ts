/** The oracle: the holder is the session that has the row lock. */
import { rowName } from "../../../systems/postgres/core/events.ts";
import type { Oracle } from "../../../systems/contract/oracle.ts";
import { SessionOracle } from "../../../systems/postgres/session-oracle.ts";
import type { LabConfig } from "../../config.ts";

export const oracle = ({ lock }: LabConfig): Oracle => new SessionOracle(rowName("jobs", lock));
