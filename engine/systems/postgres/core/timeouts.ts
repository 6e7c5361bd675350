/** A session's timeouts. They are derived from its state, so no timer has to be set or cleared. */
import { type Micros, MS } from "../../../base/units.ts";
import { error, fatal } from "./errors.ts";
import type { PgNotice } from "./protocol.ts";
import type { NumericSetting } from "./settings.ts";
import type { PgSession } from "./state.ts";

export interface Timeout {
  readonly at: Micros;
  readonly span: Micros;
  /** Null for `deadlock_timeout`, which starts a deadlock check instead. */
  readonly notice: PgNotice | null;
}

export const CLIENT_LOST = fatal("08006", "connection to client lost");

const NOTICES = {
  deadlock_timeout: null,
  lock_timeout: error("55P03", "canceling statement due to lock timeout"),
  statement_timeout: error("57014", "canceling statement due to statement timeout"),
  transaction_timeout: fatal("25P04", "terminating connection due to transaction timeout"),
  idle_in_transaction_session_timeout: fatal("25P03", "terminating connection due to idle-in-transaction timeout"),
  idle_session_timeout: fatal("57P05", "terminating connection due to idle-session timeout"),
  client_connection_check_interval: CLIENT_LOST,
} satisfies Partial<Record<NumericSetting, PgNotice | null>>;

/** Returns a session's timeouts, earliest first. A waiting commit has none, however long its replica is unavailable. */
export function timeoutsOf({ settings, query, transaction, idleSince, abandonedAt }: PgSession): Timeout[] {
  if (query?.wait?.on === "commit") return [];
  const timeouts: Timeout[] = [];
  const runs = (name: keyof typeof NOTICES, since: Micros): void => {
    const span = settings[name] * MS;
    if (span > 0) timeouts.push({ at: since + span, span, notice: NOTICES[name] });
  };
  if (transaction !== null && transaction.block !== "failed") runs("transaction_timeout", transaction.timedFrom);
  if (query === null)
    runs(transaction === null ? "idle_session_timeout" : "idle_in_transaction_session_timeout", idleSince);
  else runs("statement_timeout", query.statementSince);
  if (query?.wait?.on === "lock") {
    runs("lock_timeout", query.wait.since);
    if (!query.wait.checked) runs("deadlock_timeout", query.wait.since);
  }
  if (query !== null && abandonedAt !== null) {
    const sinceLastLook = (abandonedAt - query.cameAt) % (settings.client_connection_check_interval * MS);
    runs("client_connection_check_interval", abandonedAt - sinceLastLook);
  }
  return timeouts.sort((a, b) => a.at - b.at);
}
