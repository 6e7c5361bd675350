/** The oracle: the holder is the session that has the advisory lock. */
import { hashtext } from "../../../systems/postgres/core/hashtext.ts";
import { advisoryTag } from "../../../systems/postgres/core/locks.ts";
import { SessionOracle } from "../../../systems/postgres/session-oracle.ts";
import type { LabConfig } from "../../config.ts";

export const oracle = ({ lock }: LabConfig): SessionOracle => new SessionOracle(advisoryTag([hashtext(lock)]));
