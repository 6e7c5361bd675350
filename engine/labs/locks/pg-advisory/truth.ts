import { hashtext } from "../../../postgres/hashtext.ts";
import { advisoryTag } from "../../../postgres/locks.ts";
import type { Truth } from "../../../systems/contract/truth.ts";
import { SessionTruth } from "../../../systems/postgres/session-truth.ts";
import type { LabConfig } from "../../config.ts";

export const truth = ({ lock }: LabConfig): Truth => new SessionTruth(advisoryTag([BigInt(hashtext(lock))]));
