/** The close-up of a row lock: the sessions that have it and wait for it, and the row's token. */
import type { CloseUp } from "../../../systems/contract/close-up.ts";
import type { LabConfig } from "../../config.ts";
import { sessionsReader, statementReader, withToken } from "../../steps/postgres-close-up.ts";
import { oracle } from "./oracle.ts";

const requestIn = statementReader([
  { statement: /^SELECT .* (AND token = \d+ FOR UPDATE)/, text: "SELECT … $1" },
  { statement: /^SELECT .* (FOR UPDATE.*)/, text: "SELECT … $1" },
  { statement: /^UPDATE /, text: "UPDATE … token + 1", resultsIn: withToken },
]);

export const closeUp = (config: LabConfig): CloseUp => ({
  record: sessionsReader(oracle(config), {
    kind: "rowLock",
    name: config.lock,
    shown: config.variant === "mended" ? ["timeout", "token"] : ["timeout"],
  }),
  requestIn,
});
