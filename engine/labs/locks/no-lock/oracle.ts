/** The clients ask the servers for nothing, so there is never a holder. */
import type { Oracle } from "../../../systems/contract/oracle.ts";
import { NO_ORACLE } from "../../own/no-oracle.ts";

export const oracle = (): Oracle => NO_ORACLE;
