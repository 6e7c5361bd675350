/**
 * The database's sessions and transactions: a query runs until it finishes or has to wait. Network and disk are left to
 * `server.ts`. The methods only record events, and `settle` advances the sessions.
 */
import { present } from "../../../base/assert.ts";
import type { Micros } from "../../../base/units.ts";
import type { Stamp } from "../../../bus/process.ts";
import { checkDeadlock } from "./deadlock.ts";
import { error, SqlError, TERMINATED } from "./errors.ts";
import { Execution, SUSPENDED } from "./execution.ts";
import { commit, type Redo, redoOf, rollBack, vacuum } from "./heap.ts";
import { type Pid, release, waitOf } from "./locks.ts";
import type { PgNotice, PgResponse } from "./protocol.ts";
import type { PgSettings } from "./settings.ts";
import { parse } from "./sql/parser.ts";
import type { DatabaseState, PgSession, Query, Transaction, Wait } from "./state.ts";
import { execute } from "./statements.ts";
import { CLIENT_LOST, timeoutsOf } from "./timeouts.ts";

export interface DatabaseHost {
  readonly now: Stamp;
  /** Whether `synchronous_standby_names` is set. */
  readonly isSynchronous: boolean;
  answer(pid: Pid, answer: PgResponse): void;
  /** @returns the commit's LSN */
  log(changes: readonly Redo[]): number;
  /** The LSN flushed locally; `replicated` is the LSN flushed by a replica. */
  flushed(): number;
  replicated(): number;
}

const CANCELED = error("57014", "canceling statement due to user request");
const NOT_REPLICATED: PgNotice = {
  severity: "WARNING",
  code: "01000",
  message: "canceling wait for synchronous replication due to user request",
  detail: "The transaction has already committed locally, but might not have been replicated to the standby.",
};
const ENDED_NOT_REPLICATED: PgNotice = {
  ...NOT_REPLICATED,
  code: "57P01",
  message: "canceling the wait for synchronous replication and terminating connection due to administrator command",
};

export class Database {
  state: DatabaseState;
  readonly #host: DatabaseHost;

  constructor(state: DatabaseState, host: DatabaseHost) {
    this.state = state;
    this.#host = host;
  }

  connect(settings: PgSettings): Pid {
    const pid = this.state.nextPid++;
    const idleSince = this.#host.now.mono;
    this.state.sessions.push({
      pid,
      atLogin: settings,
      settings,
      transaction: null,
      query: null,
      lastSql: "",
      changedAtWall: this.#host.now.wall,
      idleSince,
      abandonedAt: null,
      signal: null,
    });
    return pid;
  }

  session(pid: Pid): PgSession {
    return present(
      this.state.sessions.find((one) => one.pid === pid),
      `session ${pid}`,
    );
  }

  /** Starts a query. The session's previous query must have finished. */
  ask(pid: Pid, sql: string): void {
    const session = this.session(pid);
    const { mono, wall } = this.#host.now;
    const query = {
      statements: [],
      isSeveral: false,
      cameAt: mono,
      cameAtWall: wall,
      statementSince: mono,
      journal: [],
      wait: null,
      said: [],
    };
    session.query = query;
    session.lastSql = sql;
    session.queriedAtWall = session.changedAtWall = wall;
    this.#attempt(session, () => {
      const statements = parse(sql);
      session.query = { ...query, statements, isSeveral: statements.length > 1 };
    });
  }

  abandon(pid: Pid): void {
    this.session(pid).abandonedAt = this.#host.now.mono;
  }

  /** Advances sessions until all are waiting. The oldest runnable query goes first; on a real server they race. */
  settle(): void {
    const age = ({ query }: PgSession): Micros => query?.cameAt ?? 0;
    while (this.state.sessions.toSorted((a, b) => age(a) - age(b)).some((session) => this.#advance(session)));
    const { heap, sessions } = this.state;
    vacuum(heap, Math.min(heap.commits, ...sessions.map(({ transaction }) => transaction?.snapshot ?? heap.commits)));
  }

  timers(): Micros[] {
    return this.state.sessions.flatMap((session) => {
      const wait = session.query?.wait;
      return [...timeoutsOf(session).map(({ at }) => at), ...(wait?.on === "sleep" ? [wait.until] : [])];
    });
  }

  /** @returns whether the session made progress */
  #advance(session: PgSession): boolean {
    const { query, signal, pid } = session;
    const wait = query?.wait ?? null;
    if (query !== null && wait?.on === "commit") return this.#awaitCommit(session, query, wait);
    const { mono } = this.#host.now;
    const [timeout] = timeoutsOf(session);
    const waits = wait?.on === "sleep" ? wait.until > mono : waitOf(this.state.locks, pid) !== undefined;
    session.signal = null;
    if (signal === "terminate") this.#fail(session, TERMINATED);
    else if (signal === "cancel" && query !== null) this.#fail(session, CANCELED);
    else if (query === null && session.abandonedAt !== null) this.#fail(session, CLIENT_LOST);
    else if (query !== null && !waits) this.#attempt(session, () => this.#runNext(session, query));
    else if (timeout !== undefined && timeout.at <= mono) {
      if (wait?.on === "lock") wait.checked = true;
      const notice = timeout.notice ?? checkDeadlock(this.state.locks, pid);
      if (notice !== null) this.#fail(session, notice);
    } else return false;
    return true;
  }

  #attempt(session: PgSession, work: () => void): void {
    try {
      work();
    } catch (thrown) {
      if (thrown instanceof SqlError) this.#fail(session, thrown.notice);
      else if (thrown !== SUSPENDED) throw thrown;
    }
  }

  #runNext(session: PgSession, query: Query): void {
    const [statement, ...rest] = query.statements;
    if (statement === undefined) return this.#answer(session, query);
    const { now } = this.#host;
    const { settings } = session;
    const transaction = (session.transaction ??= {
      block: "implicit",
      isolation: "read committed",
      xid: null,
      snapshot: null,
      beganAtWall: query.cameAtWall,
      timedFrom: now.mono,
      ifRolledBack: settings,
      ifCommitted: settings,
    });
    if (query.wait === null) query.statementSince = now.mono;
    const result = execute(new Execution(this.state, session, now), statement);
    query.said.push(result);
    query.statements = rest;
    query.journal = [];
    if (result.tag === "ROLLBACK") this.#end(session, false);
    else if (result.tag === "COMMIT" || (transaction.block === "implicit" && rest.length === 0))
      this.#commit(session, query, transaction);
  }

  #commit(session: PgSession, query: Query, { xid }: Transaction): void {
    const level = session.settings.synchronous_commit;
    const lsn = xid === null ? null : this.#host.log(redoOf(this.state.heap, xid));
    if (lsn === null || level === "off") this.#end(session, true);
    else query.wait = { on: "commit", lsn, needsReplica: this.#host.isSynchronous && level !== "local" };
  }

  /**
   * Until a commit is durable, the transaction keeps its locks and its writes are invisible. A cancel request ends the
   * wait but does not undo the commit.
   */
  #awaitCommit(session: PgSession, query: Query, { lsn, needsReplica }: Wait & { on: "commit" }): boolean {
    if (this.#host.flushed() < lsn) return false;
    const { signal } = session;
    const isUnconfirmed = needsReplica && this.#host.replicated() < lsn;
    if (isUnconfirmed && signal === null) return false;
    query.wait = null;
    this.#end(session, true);
    if (signal === "cancel") session.signal = null;
    if (isUnconfirmed && signal === "cancel") query.said.splice(-1, 0, NOT_REPLICATED);
    else if (isUnconfirmed) this.#close(session, [...query.said.slice(0, -1), ENDED_NOT_REPLICATED]);
    return true;
  }

  #end(session: PgSession, commits: boolean): void {
    const { transaction, pid } = session;
    if (transaction === null) return;
    if (transaction.xid !== null) (commits ? commit : rollBack)(this.state.heap, transaction.xid);
    session.settings = commits ? transaction.ifCommitted : transaction.ifRolledBack;
    session.transaction = null;
    release(this.state.locks, pid, ({ scope }) => scope === "transaction");
  }

  /** Transaction-level locks are released at the error, not at the later ROLLBACK. Session-level locks stay. */
  #fail(session: PgSession, notice: PgNotice): void {
    const { transaction, query } = session;
    this.#end(session, false);
    if (query === null || notice.severity === "FATAL") return this.#close(session, [...(query?.said ?? []), notice]);
    if (transaction !== null && transaction.block !== "implicit")
      session.transaction = { ...transaction, block: "failed", xid: null, snapshot: null };
    query.said.push(notice);
    query.statements = [];
    query.wait = null;
  }

  #close({ pid }: PgSession, said: PgResponse["said"]): void {
    release(this.state.locks, pid, () => true);
    this.state.sessions = this.state.sessions.filter((one) => one.pid !== pid);
    this.#host.answer(pid, { said, status: null });
  }

  #answer(session: PgSession, { said }: Query): void {
    const { pid, transaction } = session;
    session.query = null;
    session.idleSince = this.#host.now.mono;
    session.changedAtWall = this.#host.now.wall;
    const inBlock = transaction?.block === "failed" ? "E" : "T";
    this.#host.answer(pid, { said, status: transaction === null ? "I" : inBlock });
  }
}
