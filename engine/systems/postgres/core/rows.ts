/** Reading, locking and writing rows under concurrency. Each exported function is journaled (`execution.ts`). */
import { present } from "../../../base/assert.ts";
import { isEngine8 } from "./engine8.ts";
import { fail } from "./errors.ts";
import { type Execution, relationTag, type LockSpec } from "./execution.ts";
import { isVisible, type PgTable, type RowVersion } from "./heap.ts";
import { isSameKey, type Key, keysOf, keyText } from "./keys.ts";
import { release } from "./locks.ts";
import { conflicts, ROW_MODES, type RowMode } from "./modes.ts";
import type { LockWaitPolicy } from "./sql/ast.ts";
import type { SqlRow } from "./values.ts";

/** The immutable part of a row version. */
export type RowSnapshot = Pick<RowVersion, "id" | "row" | "values">;

export interface RowLockRequest {
  readonly mode: RowMode;
  readonly waitPolicy: LockWaitPolicy;
  /**
   * The operation that takes the lock. `upsert` does not follow the row to a newer version, but looks up its key again.
   */
  readonly by: "select" | "change" | "upsert";
}

const snapshotOf = ({ id, row, values }: RowVersion): RowSnapshot => ({ id, row, values });
const isOutdated = ({ xmax }: RowVersion): boolean => xmax !== null && xmax.commit !== null;
const sees = ({ transaction }: Execution, version: RowVersion): boolean =>
  isVisible(version, transaction.xid, transaction.snapshot ?? 0);
const versionOf = (table: PgTable, { id }: RowSnapshot): RowVersion =>
  present(
    table.versions.find((one) => one.id === id),
    "a version that a snapshot keeps",
  );

function cannotSerialize(what: "update" | "delete"): never {
  return fail("40001", `could not serialize access due to concurrent ${what}`);
}

/** Returns the function that reads the table's rows, as they were when the statement began to run. */
export function scanner(run: Execution, table: PgTable): () => readonly RowSnapshot[] {
  let rows: readonly RowSnapshot[] | undefined;
  const scan = (): readonly RowSnapshot[] =>
    (rows ??= run.once(() => table.versions.filter((version) => sees(run, version)).map(snapshotOf)));
  if (!isEngine8()) run.scans.push(scan);
  return scan;
}

/** The number of sequence values that are logged in advance (SEQ_LOG_VALS). */
const LOGGED_AHEAD = 32;

export function nextValue(run: Execution, table: PgTable, column: string): bigint {
  return run.once(() => {
    const before = Object.hasOwn(table.sequences, column) ? table.sequences[column] : undefined;
    const last = (before?.last ?? 0) + 1;
    const logged = before !== undefined && last <= before.logged ? before.logged : last + LOGGED_AHEAD;
    table.sequences = { ...table.sequences, [column]: { last, logged } };
    return BigInt(last);
  });
}

/** @returns the locked version, which is newer if the row was updated meanwhile; null if it was deleted or skipped */
export function lockRow(run: Execution, table: PgTable, from: RowSnapshot, claim: RowLockRequest): RowSnapshot | null {
  return run.once(() => {
    const version = latestVersion(run, table, from, claim);
    const isLocked = version !== null && acquireRowLock(run, table, version, claim, version.id !== from.id);
    release(run.db.locks, run.session.pid, ({ kind }) => kind === "tuple");
    return isLocked ? snapshotOf(version) : null;
  });
}

function latestVersion(
  run: Execution,
  table: PgTable,
  from: RowSnapshot,
  { mode, by }: RowLockRequest,
): RowVersion | null {
  const chain = table.versions.filter(({ row, id }) => row === from.row && id >= from.id);
  const matters = chain.some((version) => isOutdated(version) && (mode !== "key share" || version.keyGone));
  // A FOR KEY SHARE lock survives an update, and the request waits for that lock before it notices the update.
  const isShared = table.rowLocks.some(
    ({ row, since, xid }) => row === from.row && since <= from.id && xid !== run.transaction.xid,
  );
  if (!matters || (mode === "update" && isShared)) return versionOf(table, from);
  if (run.keepsSnapshot) cannotSerialize(chain.length === 1 && by !== "select" ? "delete" : "update");
  return by === "upsert" ? null : (chain.find((version) => !isOutdated(version)) ?? null);
}

/**
 * Only holders are checked, so a shared lock can overtake waiters. Waiters queue on the tuple lock, and the first waits
 * for the holder's transaction. The queue dissolves when the row is updated.
 */
function acquireRowLock(
  run: Execution,
  table: PgTable,
  version: RowVersion,
  { mode, waitPolicy }: RowLockRequest,
  hasFollowed: boolean,
): boolean {
  const { row, id, xmax } = version;
  const onRow = table.rowLocks.filter((lock) => lock.row === row);
  const own = onRow.filter(({ xid }) => xid === run.transaction.xid);
  const writer = hasFollowed && xmax?.xid !== run.transaction.xid ? xmax : null;
  const blocker =
    writer ?? onRow.find((lock) => !own.includes(lock) && conflicts(ROW_MODES[lock.mode], ROW_MODES[mode]));
  if (blocker === undefined) {
    if (!own.some((lock) => lock.mode === mode)) table.rowLocks.push({ row, since: id, xid: run.xid(), mode });
    return true;
  }
  // FOR KEY SHARE does not conflict with an update that keeps the key. While following the update chain, PostgreSQL
  // ignores NOWAIT.
  if (mode === "key share" && writer === null && xmax !== null && !version.keyGone) run.awaitEndOf(blocker.xid, row);
  if (waitPolicy === "skip") return false;
  if (waitPolicy === "nowait") fail("55P03", `could not obtain lock on row in relation "${table.name}"`);
  const place: LockSpec = {
    kind: "tuple",
    tag: `tuple (0,${id - table.id}) of ${relationTag(table)}`,
    mode: ROW_MODES[mode],
    scope: "transaction",
  };
  release(run.db.locks, run.session.pid, ({ kind, tag }) => kind === "tuple" && tag !== place.tag);
  if (writer === null && own.length === 0 && !run.tryLock(place)) run.queueFor(place, row);
  return run.awaitEndOf(blocker.xid, row);
}

/** The row with the same key, regardless of the snapshot. Waits for a transaction that is inserting or deleting one. */
function conflictingRow(run: Execution, table: PgTable, values: SqlRow, key: Key): RowVersion | undefined {
  const { xid } = run.transaction;
  const found = table.versions.find(
    (version) => isSameKey(table, key, values, version.values) && !isOutdated(version) && version.xmax?.xid !== xid,
  );
  const open = [found?.xmin, found?.xmax].find((stamp) => stamp?.commit === null && stamp.xid !== xid);
  return found && open ? run.awaitEndOf(open.xid, found.row) : found;
}

export function findConflictingRow(
  run: Execution,
  table: PgTable,
  values: SqlRow,
  keys: readonly Key[],
): RowSnapshot | null {
  return run.once(() => {
    for (const key of keys) {
      const found = conflictingRow(run, table, values, key);
      if (found !== undefined) return snapshotOf(found);
    }
    return null;
  });
}

/** ON CONFLICT may act on a row that its snapshot does not see only under READ COMMITTED. */
export function assertVisible(run: Execution, table: PgTable, version: RowSnapshot): void {
  run.once(() => {
    if (run.keepsSnapshot && !sees(run, versionOf(table, version))) cannotSerialize("update");
  });
}

/** Marks a row version as deleted. The transaction must have locked the row. */
export function removeVersion(run: Execution, table: PgTable, old: RowSnapshot): void {
  run.once(() => {
    const version = versionOf(table, old);
    version.xmax = { xid: run.xid(), commit: null };
    version.keyGone = table.rowLocks.some(({ row, mode }) => row === old.row && mode === "update");
  });
}

/** @param row the ID of the updated row, or null to insert a new row */
export function addVersion(run: Execution, table: PgTable, values: SqlRow, row: number | null): RowSnapshot {
  return run.once(() => {
    const xmin = { xid: run.xid(), commit: null };
    const taken = keysOf(table).find((key) => conflictingRow(run, table, values, key) !== undefined);
    if (taken !== undefined)
      fail("23505", `duplicate key value violates unique constraint "${taken.name}"`, {
        detail: `${keyText(table, taken, values)} already exists.`,
      });
    const id = run.db.heap.nextId++;
    const version = { id, row: row ?? id, values, xmin, xmax: null, keyGone: false };
    table.versions.push(version);
    return snapshotOf(version);
  });
}
