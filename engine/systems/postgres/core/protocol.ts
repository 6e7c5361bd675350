/**
 * The client-server protocol: PostgreSQL's simple query protocol, with the whole response to a query in one message.
 * Values are sent as text, as in PostgreSQL.
 */

export const RELEASE = "18.6";

export interface PgNotice {
  readonly severity: "NOTICE" | "WARNING" | "ERROR" | "FATAL";
  /** SQLSTATE. */
  readonly code: string;
  readonly message: string;
  readonly detail?: string;
  readonly hint?: string;
}

export type TextRow = readonly (string | null)[];

export interface PgResult {
  /** The command tag from CommandComplete, such as `UPDATE 1`. */
  readonly tag: string;
  readonly columns?: readonly (readonly [name: string, type: string])[];
  readonly rows?: readonly TextRow[];
}

export interface PgResponse {
  readonly said: readonly (PgResult | PgNotice)[];
  /**
   * The ReadyForQuery status: idle, in a transaction, or in a failed transaction. Null if the connection is closing.
   */
  readonly status: "I" | "T" | "E" | null;
}

export interface Login {
  /** application_name. */
  readonly name: string;
  /** Whether to connect to the server's own port, bypassing any pool. */
  readonly direct: boolean;
}

export type PgClientMessage =
  | ({ readonly type: "pg-startup" } & Login)
  | { readonly type: "pg-query"; readonly n: number; readonly sql: string }
  /** A real cancel request uses a separate connection. */
  | { readonly type: "pg-cancel" };

export type PgServerMessage =
  | { readonly type: "pg-ready"; readonly standby: boolean }
  | ({ readonly type: "pg-answer"; readonly n: number } & PgResponse);

export function errorIn({ said }: PgResponse): PgNotice | undefined {
  return said.find((one): one is PgNotice => "code" in one && (one.severity === "ERROR" || one.severity === "FATAL"));
}

/** Returns the last statement result in a response. */
export function resultIn({ said }: PgResponse): PgResult | undefined {
  return said.findLast((one) => "tag" in one);
}

export function quoted(text: string): string {
  return `'${text.replaceAll("'", "''")}'`;
}
