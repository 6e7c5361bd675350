/** The close-up of a lock table: the lock's row on each server, and the statements that take and renew it. */
import type { ProcessId } from "../../../bus/command.ts";
import { type CloseUp, rateOf } from "../../../systems/contract/close-up.ts";
import type { RecordFields } from "../../../trace/close-up.ts";
import { type LabConfig, serverIds } from "../../config.ts";
import { statementReader, withToken } from "../../steps/postgres-close-up.ts";
import { expiryOf, oracle as oracleOf, wallIn } from "./oracle.ts";

const requestIn = statementReader([
  { statement: /^INSERT .* RETURNING token/, text: "INSERT … WHERE until < now()", resultsIn: withToken },
  { statement: /^INSERT /, text: "INSERT … WHERE until < my time" },
  { statement: /^UPDATE locks SET owner = NULL/, text: "UPDATE owner = NULL WHERE owner = me" },
  { statement: /^UPDATE /, text: "UPDATE … WHERE owner = me" },
]);

export function closeUp(config: LabConfig): CloseUp {
  const oracle = oracleOf(config);
  const fieldsOn = (server: ProcessId): RecordFields | null => {
    const { row, clock } = oracle.stateOn(server);
    if (row === null) return null;
    const [, identity, until, token] = row;
    const ttl = { endsAt: expiryOf(wallIn(until ?? ""), clock), rate: rateOf(clock) };
    return { holder: identity ? { identity } : null, ttl, token: token ?? "" };
  };
  return {
    record: {
      // A server that boots has no row until it has read its disk, which the oracle does not count as a change.
      add: (traced) => oracle.add(traced) || traced.event.type === "booted",
      record: () => ({
        kind: "tableRow",
        name: config.lock,
        shown: config.variant === "mended" ? ["holder", "ttl", "token"] : ["holder", "ttl"],
        copies: serverIds(config).map((server) => ({ server, fields: fieldsOn(server) })),
      }),
    },
    requestIn,
  };
}
