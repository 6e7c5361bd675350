/** The close-up of an advisory lock: the sessions that have it and wait for it, and the clients that they serve. */
import type { CloseUp } from "../../../systems/contract/close-up.ts";
import type { TextRow } from "../../../systems/postgres/core/protocol.ts";
import type { RequestResult } from "../../../trace/close-up.ts";
import type { LabConfig } from "../../config.ts";
import { sessionsReader, statementReader, withToken } from "../../steps/postgres-close-up.ts";
import { oracle } from "./oracle.ts";

const FALSE: RequestResult = { is: "text", value: "false", isFailure: true };
const unlessFalse =
  (is: "locked" | "released") =>
  ([answer]: TextRow): RequestResult[] => [answer === "f" ? FALSE : { is }];

const requestIn = statementReader([
  { statement: /pg_advisory_unlock/, text: "pg_advisory_unlock", resultsIn: unlessFalse("released") },
  { statement: /(pg_\w*advisory\w+)/, text: "$1", resultsIn: unlessFalse("locked") },
  { statement: /^UPDATE /, text: "UPDATE … token + 1", resultsIn: withToken },
]);

export function closeUp(config: LabConfig): CloseUp {
  const { lock: name, variant, setup } = config;
  const shown = variant === "mended" || setup?.options?.["idleTimeout"] ? (["timeout"] as const) : [];
  return { record: sessionsReader(oracle(config), { kind: "advisoryLock", name, shown }), requestIn };
}
