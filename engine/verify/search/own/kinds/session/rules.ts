/** An advisory lock in PostgreSQL, which lasts as long as its session or transaction. */
import { SECOND } from "../../../../../base/units.ts";
import { hadFailover } from "../../facts.ts";
import type { LockRules } from "../rules.ts";
import { isUndoneByPooler, sessionLossOf, sessionMistakes, sessionStallOf } from "./diagnosis.ts";
import { isForSessions, sessionActionsIn } from "./ledger.ts";
import { advisoryLockAmong, outlastsWork } from "./measure.ts";

export const SESSION_RULES: LockRules = {
  hasTtl: false,
  needsHolder: false,
  // A pool closes an idle connection, and with it a lock, after a time that is seldom above five minutes.
  longHold: 360 * SECOND,
  lockAmong: advisoryLockAmong,
  renews: (_lab, run) => outlastsWork(run),
  isForLedger: isForSessions,
  ledgerOf: ({ lock }, events) => ({ sessions: sessionActionsIn(lock, events) }),
  mistakesOf: sessionMistakes,
  excuseOf: (run) => (isUndoneByPooler(run) ? "transaction-pooler" : undefined),
  lossOf: sessionLossOf,
  stallOf: sessionStallOf,
  mayHaveForgotten: hadFailover,
};
