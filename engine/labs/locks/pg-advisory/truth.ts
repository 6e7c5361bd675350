import { hashtext } from "../../../systems/postgres/core/hashtext.ts";
import { advisoryTag } from "../../../systems/postgres/core/locks.ts";
import type { Truth } from "../../../systems/contract/oracle.ts";
import { SessionTruth } from "../../../systems/postgres/session-oracle.ts";
import type { LabConfig } from "../../config.ts";

export const truth = ({ lock }: LabConfig): Truth => new SessionTruth(advisoryTag([BigInt(hashtext(lock))]));
