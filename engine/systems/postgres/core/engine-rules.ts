/** Each rule of PostgreSQL and psql that has changed, with the first engine that has it. */
import { engineRules } from "../../../bus/engine-rules.ts";

export const RULES = engineRules({
  /** SQL is read as PostgreSQL reads it, or refused as not supported. `engine8.ts` selects the old reading. */
  refusesUnsupportedSql: 9,
  /** psql refuses a backslash command as a whole, and ignores no part of it. */
  refusesWholeMetaCommand: 9,
});
