/** The close-up of a version check in SQL: each statement with its condition and its row count. */
import type { CloseUp } from "../../../systems/contract/close-up.ts";
import type { TextRow } from "../../../systems/postgres/core/protocol.ts";
import type { RequestResult } from "../../../trace/close-up.ts";
import { statementReader } from "../../steps/postgres-close-up.ts";

function readIn([value, version, hasId]: TextRow): RequestResult[] {
  const read: RequestResult = { is: "read", value: value ?? "", version: version ?? "" };
  return hasId === undefined ? [read] : [read, { is: hasId === "t" ? "idFound" : "idMissing" }];
}

const requestIn = statementReader([
  { statement: /^SELECT .* EXISTS/, text: "SELECT …, EXISTS (id)", resultsIn: readIn },
  { statement: /^SELECT /, text: "SELECT", resultsIn: readIn },
  { statement: /SET (value = \d+).* AND (version = \d+)/, text: "UPDATE $1, version + 1 WHERE $2" },
  { statement: /SET (value = \d+)/, text: "UPDATE $1, version + 1" },
  { statement: /^INSERT /, text: "INSERT id" },
]);

export const closeUp = (): CloseUp => ({ requestIn });
