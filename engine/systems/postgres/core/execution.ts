/**
 * One attempt at executing a statement.
 *
 * A statement may block at any depth, and a checkpoint cannot hold a call stack. So every read or write of the database
 * goes through `once`, which records its result in a journal. To wait, the statement throws `SUSPENDED`. It is later
 * rerun from the start, and the journal replays the earlier results up to the same point.
 */
import { present } from "../../../base/assert.ts";
import type { Stamp } from "../../../bus/process.ts";
import { immediateDeadlock } from "./deadlock.ts";
import { isEngine8 } from "./engine8.ts";
import { fail, SIMULATION_NOTICE, SqlError, unsupported } from "./errors.ts";
import { isVisible, type PgTable, type Xid } from "./heap.ts";
import { DATABASE, enqueue, holds, type PgLockRequest, tryLock } from "./locks.ts";
import type { LockMode } from "./modes.ts";
import type { PgNotice } from "./protocol.ts";
import type { DatabaseState, PgSession, Query, Transaction, Wait } from "./state.ts";

/**
 * Thrown when a statement has to wait. It has no stack trace: to capture one while the bundle loads, V8 parses the
 * whole bundle twice more, which doubles a worker's start-up time.
 */
export const SUSPENDED = Object.create(Error.prototype) as Error;

export type LockSpec = Omit<PgLockRequest, "pid" | "by">;

export const relationTag = ({ id }: PgTable): string => `relation ${id} of database ${DATABASE}`;

export class Execution {
  readonly db: DatabaseState;
  readonly session: PgSession;
  readonly query: Query;
  readonly transaction: Transaction;
  readonly now: Stamp;
  /** Table scans to run before the first row, so that a subquery does not see its own statement's writes. */
  readonly scans: (() => unknown)[] = [];
  #read = 0;

  constructor(db: DatabaseState, session: PgSession, now: Stamp) {
    this.db = db;
    this.session = session;
    this.query = present(session.query, "a query that runs");
    this.transaction = present(session.transaction, "the transaction of a statement");
    this.now = now;
  }

  /**
   * @param action returns plain data and must not call `once`. After a wait it is called again with `hasWaited` set.
   */
  once<Outcome>(action: (hasWaited: boolean) => Outcome): Outcome {
    const { journal, wait } = this.query;
    if (this.#read === journal.length) {
      this.query.wait = null;
      journal.push(action(wait !== null));
    }
    return journal[this.#read++] as Outcome;
  }

  suspend(wait: Wait): never {
    this.query.wait = wait;
    throw SUSPENDED;
  }

  sendNotice(severity: PgNotice["severity"], code: string, message: string): void {
    this.query.said.push({ severity, code, message });
  }

  /** Sends a notice about the simulation itself. A statement that is rerun after a wait does not repeat it. */
  sendSimulationNotice(message: string): void {
    if (!isEngine8() && !this.query.said.some((one) => "message" in one && one.message === message))
      this.sendNotice("NOTICE", SIMULATION_NOTICE, message);
  }

  /** Whether this is inside a transaction block. A multi-statement query counts as one. */
  get isInBlock(): boolean {
    return this.transaction.block !== "implicit" || this.query.isSeveral;
  }

  get keepsSnapshot(): boolean {
    return this.transaction.isolation === "repeatable read";
  }

  takeSnapshot(): void {
    this.once(() => {
      if (!this.keepsSnapshot || this.transaction.snapshot === null) this.transaction.snapshot = this.db.heap.commits;
    });
  }

  mustBeWritable(what: string): void {
    if (this.db.isStandby) fail("25006", `cannot execute ${what} in a read-only transaction`);
  }

  /** A transaction holds a lock on its own XID. Waiting for a row means waiting for that lock. */
  xid(): Xid {
    if (this.transaction.xid === null) {
      this.transaction.xid = this.db.nextXid++;
      this.tryLock({
        kind: "transactionid",
        tag: `transaction ${this.transaction.xid}`,
        mode: "Exclusive",
        scope: "transaction",
      });
    }
    return this.transaction.xid;
  }

  awaitEndOf(xid: Xid, row: number | null): never {
    return this.queueFor({ kind: "transactionid", tag: `transaction ${xid}`, mode: "Share", scope: "instant" }, row);
  }

  tryLock(wanted: LockSpec): boolean {
    const request = this.#request(wanted);
    // Only advisory locks count repeated acquisitions.
    return (wanted.kind !== "advisory" && holds(this.db.locks, request)) || tryLock(this.db.locks, request);
  }

  queueFor(wanted: LockSpec, row: number | null = null): never {
    const request = this.#request(wanted);
    const deadlock = immediateDeadlock(this.db.locks, request);
    if (deadlock !== null) throw new SqlError(deadlock);
    enqueue(this.db.locks, request);
    return this.suspend({ on: "lock", since: this.now.mono, row, checked: false });
  }

  /** Finds a table, and locks it for the rest of the transaction. */
  find(name: string, mode: LockMode, nowait = false): PgTable | undefined {
    const { tables, commits } = this.db.heap;
    const found = this.once(() => {
      const table = tables.find((one) => one.name === name && isVisible(one, this.transaction.xid, commits));
      if (table === undefined)
        return !isEngine8() && /^pg_|_seq$/.test(name) ? unsupported(`the relation "${name}"`) : null;
      const wanted: LockSpec = { kind: "relation", tag: relationTag(table), mode, scope: "transaction" };
      if (this.tryLock(wanted)) return table.id;
      return nowait ? fail("55P03", `could not obtain lock on relation "${name}"`) : this.queueFor(wanted);
    });
    return tables.find(({ id }) => id === found);
  }

  open(name: string, mode: LockMode, nowait = false): PgTable {
    return this.find(name, mode, nowait) ?? fail("42P01", `relation "${name}" does not exist`);
  }

  #request(wanted: LockSpec): PgLockRequest {
    return { ...wanted, pid: this.session.pid, by: this.session.settings.application_name };
  }
}
