/** The parts of the close-up that the PostgreSQL locks share: statements in short, and the sessions of a lock. */
import { rateOf, type RecordReader, type ShortRequest } from "../../systems/contract/close-up.ts";
import {
  errorIn,
  type PgClientMessage,
  type PgResponse,
  resultIn,
  type TextRow,
} from "../../systems/postgres/core/protocol.ts";
import type { SessionOracle } from "../../systems/postgres/session-oracle.ts";
import type { LockRecord, RecordFields, RequestResult } from "../../trace/close-up.ts";

export interface ShortForm {
  readonly statement: RegExp;
  /** May refer to the groups of `statement`. */
  readonly text: string;
  /** What the first row of the result says. Without it, the result is the number of rows. */
  readonly resultsIn?: (row: TextRow) => readonly RequestResult[];
}

/** It resets the idle timeout. If it were hidden, the countdown would start again for no visible reason. */
const HEARTBEAT: ShortForm = { statement: /^SELECT 1$/, text: "SELECT 1" };

export const withToken = ([token]: TextRow): RequestResult[] => [
  { is: "rows", value: 1 },
  { is: "token", value: Number(token) },
];

/** A statement that has no short form is shown by its first word. */
export function statementReader(forms: readonly ShortForm[]) {
  const formOf = (sql: string): ShortForm | undefined =>
    [HEARTBEAT, ...forms].find(({ statement }) => statement.test(sql));
  const shorten = (sql: string): string => {
    const form = formOf(sql);
    const found = form?.statement.exec(sql);
    return form?.text.replaceAll(/\$(\d)/g, (_, group) => found?.[Number(group)] ?? "") ?? sql.replace(/ .*/s, "");
  };
  return (data: unknown, previous: string | undefined): ShortRequest | null => {
    const message = data as PgClientMessage;
    if (message.type !== "pg-query") return null;
    const statements = message.sql.split("; ").filter((sql) => !sql.startsWith("SET "));
    if (statements.length === 0) return null;
    const text = statements.map(shorten).join("; ");
    return {
      text,
      joinsPrevious: previous === "BEGIN" && !text.startsWith("BEGIN"),
      resultsIn: (response) => resultsOf(response as PgResponse, formOf(statements.at(-1) ?? "")),
    };
  };
}

function resultsOf(response: PgResponse, form: ShortForm | undefined): readonly RequestResult[] {
  const error = errorIn(response);
  if (error !== undefined) return [{ is: "text", value: `${error.severity} ${error.code}`, isFailure: true }];
  const { tag = "", rows: [row] = [] } = resultIn(response) ?? {};
  if (row !== undefined && form?.resultsIn !== undefined) return form.resultsIn(row);
  const count = /\d+$/.exec(tag)?.[0];
  // A command that counts no rows only succeeds.
  if (count === undefined) return [];
  return [{ is: "rows", value: Number(count), ...(count === "0" && { isFailure: true }) }];
}

export function sessionsReader(
  oracle: SessionOracle,
  about: Pick<LockRecord, "kind" | "name" | "shown">,
): RecordReader {
  const fields = (): RecordFields => {
    const { row, clock } = oracle.stateOn(oracle.primaryId);
    const endsAt = oracle.queue(0)[0]?.expiresAt ?? null;
    const token = row?.[1];
    return { timeout: endsAt === null ? null : { endsAt, rate: rateOf(clock) }, ...(token && { token }) };
  };
  return {
    add: (traced) => oracle.add(traced),
    record: () => ({ ...about, copies: [{ server: oracle.primaryId, fields: fields() }], sessions: oracle.sessions() }),
  };
}
