/**
 * Applies puts, deletes and transactions to the store (server/etcdserver/txn).
 *
 * All comparisons, including nested ones, and all checks on the selected path see the store as it was before the
 * transaction. The operations then run in order, each seeing the effects of the earlier ones.
 */
import { type Bytes, FROM_KEY } from "../api/bytes.ts";
import { type EtcdError, etcdError } from "../api/errors.ts";
import { NO_LEASE, NO_MEMBER } from "../api/ids.ts";
import {
  type Compare,
  DeleteRangeRequest,
  DeleteRangeResponse,
  KeyValue,
  type PutRequest,
  PutResponse,
  type RangeRequest,
  type RequestOp,
  ResponseHeader,
  ResponseOp,
  type TxnRequest,
  type TxnResponse,
} from "../api/messages.ts";
import { create } from "../api/proto.ts";
import type { LeaseBindings, Mvcc } from "./mvcc.ts";

/** A header with only the revision. The member fills in the IDs and the term. */
export function revisionHeader(revision: number): ResponseHeader {
  return { clusterId: "0", memberId: NO_MEMBER, revision, raftTerm: 0 };
}

/** The branch that a transaction takes, and those of the nested transactions on that branch, in order. */
interface Path {
  readonly succeeded: boolean;
  readonly nested: readonly Path[];
}

export function isError(value: object | null): value is EtcdError {
  return value !== null && "code" in value;
}

// ── checks ──

export function checkPutAgainst(
  store: Mvcc,
  leases: LeaseBindings,
  request: PutRequest,
  keyFirst: boolean,
): EtcdError | null {
  const { key, lease, ignoreValue, ignoreLease } = request;
  const unknownLease = lease !== NO_LEASE && !leases.has(lease) ? etcdError("LeaseNotFound") : null;
  const missing = (ignoreValue || ignoreLease) && store.get(key) === null ? etcdError("KeyNotFound") : null;
  return keyFirst ? (missing ?? unknownLease) : (unknownLease ?? missing);
}

function checkRangeAgainst(store: Mvcc, { revision }: RangeRequest): EtcdError | null {
  if (revision === 0) return null;
  if (revision > store.revision) return etcdError("FutureRev");
  return revision < store.compactRevision ? etcdError("Compacted") : null;
}

type OpCheck = (op: RequestOp) => EtcdError | null;

function checkOpsOnPath({ success, failure }: TxnRequest, path: Path, check: OpCheck): EtcdError | null {
  let nested = 0;
  for (const op of path.succeeded ? success : failure) {
    const problem =
      op.requestTxn === null ? check(op) : checkOpsOnPath(op.requestTxn, path.nested[nested++] as Path, check);
    if (problem !== null) return problem;
  }
  return null;
}

/** When a request has two errors, the order of the checks decides which is returned. */
function checkPath(store: Mvcc, leases: LeaseBindings, request: TxnRequest, path: Path): EtcdError | null {
  const put: OpCheck = ({ requestPut }) =>
    requestPut === null ? null : checkPutAgainst(store, leases, requestPut, !store.rules.checkedInOrder);
  const range: OpCheck = ({ requestRange }) => (requestRange === null ? null : checkRangeAgainst(store, requestRange));
  const faulty = store.rules.checkedInOrder
    ? checkOpsOnPath(request, path, (op) => put(op) ?? range(op))
    : (checkOpsOnPath(request, path, put) ?? checkOpsOnPath(request, path, range));
  return faulty ?? checkPutAfterDelete(request, path);
}

/**
 * A put with ignore-value or ignore-lease finds no key if an earlier operation deleted it, which the static checks miss
 * for an open-ended range. Real etcd panics on this, and again at restart. Here the request is rejected.
 */
function checkPutAfterDelete(request: TxnRequest, path: Path): EtcdError | null {
  let deletedFrom: Bytes | null = null;
  return checkOpsOnPath(request, path, ({ requestDeleteRange, requestPut }) => {
    if (requestDeleteRange?.rangeEnd === FROM_KEY)
      deletedFrom = deletedFrom === null || requestDeleteRange.key < deletedFrom ? requestDeleteRange.key : deletedFrom;
    const keeps = requestPut !== null && (requestPut.ignoreValue || requestPut.ignoreLease);
    return keeps && deletedFrom !== null && requestPut.key >= deletedFrom ? etcdError("KeyNotFound") : null;
  });
}

// ── compares ──

function pathOf(store: Mvcc, { compare, success, failure }: TxnRequest): Path {
  const succeeded = compare.every((each) => holds(store, each));
  const nested = (succeeded ? success : failure).flatMap(({ requestTxn }) =>
    requestTxn === null ? [] : [pathOf(store, requestTxn)],
  );
  return { succeeded, nested };
}

const NOTHING = create(KeyValue);

/**
 * A comparison must hold for every key in its range. A missing key compares as zero, and fails any VALUE comparison.
 */
function holds(store: Mvcc, compare: Compare): boolean {
  const found = store.live({ key: compare.key, rangeEnd: compare.rangeEnd });
  if (found.length === 0) return compare.target !== "VALUE" && holdsFor(compare, NOTHING);
  return found.every((kv) => holdsFor(compare, kv));
}

function holdsFor(compare: Compare, kv: KeyValue): boolean {
  const order = orderOf(compare, kv);
  switch (compare.result) {
    case "EQUAL":
      return order === 0;
    case "NOT_EQUAL":
      return order !== 0;
    case "GREATER":
      return order > 0;
    case "LESS":
      return order < 0;
    case "UNRECOGNIZED":
      return true;
  }
}

/** The operand is zero if the request sets a field other than its target. An unknown target always compares equal. */
function orderOf(compare: Compare, kv: KeyValue): number {
  switch (compare.target) {
    case "VERSION":
      return kv.version - (compare.version ?? 0);
    case "CREATE":
      return kv.createRevision - (compare.createRevision ?? 0);
    case "MOD":
      return kv.modRevision - (compare.modRevision ?? 0);
    case "VALUE": {
      const value = compare.value ?? "";
      return kv.value < value ? -1 : kv.value > value ? 1 : 0;
    }
    case "LEASE": {
      const difference = BigInt(kv.lease) - BigInt(compare.lease ?? NO_LEASE);
      return difference < 0n ? -1 : difference > 0n ? 1 : 0;
    }
    case "UNRECOGNIZED":
      return 0;
  }
}

// ── execution ──

/** Applies a validated put inside an open write transaction. */
export function put(store: Mvcc, { key, value, lease, prevKv, ignoreValue, ignoreLease }: PutRequest): PutResponse {
  const before = prevKv || ignoreValue || ignoreLease ? store.get(key) : null;
  store.put(key, ignoreValue ? (before as KeyValue).value : value, ignoreLease ? (before as KeyValue).lease : lease);
  return { header: revisionHeader(store.writingRevision), prevKv: prevKv ? before : null };
}

export function deleteRange(store: Mvcc, { key, rangeEnd, prevKv }: DeleteRangeRequest): DeleteRangeResponse {
  const gone = store.deleteRange({ key, rangeEnd });
  return create(DeleteRangeResponse, {
    header: revisionHeader(store.writingRevision),
    deleted: gone.length,
    prevKvs: prevKv ? gone : [],
  });
}

/** Applies a txn inside an open write transaction, unless it is read-only. The header has the final revision. */
export function txn(store: Mvcc, leases: LeaseBindings, request: TxnRequest): TxnResponse | EtcdError {
  const path = pathOf(store, request);
  const problem = checkPath(store, leases, request, path);
  if (problem !== null) return problem;
  const response = run(store, request, path);
  return { ...response, header: revisionHeader(store.writingRevision) };
}

function run(store: Mvcc, { success, failure }: TxnRequest, path: Path): TxnResponse {
  let nested = 0;
  const responses = (path.succeeded ? success : failure).map((op): ResponseOp => {
    if (op.requestRange !== null) return create(ResponseOp, { responseRange: rangeIn(store, op.requestRange) });
    if (op.requestPut !== null) return create(ResponseOp, { responsePut: put(store, op.requestPut) });
    if (op.requestDeleteRange !== null)
      return create(ResponseOp, { responseDeleteRange: deleteRange(store, op.requestDeleteRange) });
    if (op.requestTxn !== null)
      return create(ResponseOp, { responseTxn: run(store, op.requestTxn, path.nested[nested++] as Path) });
    return create(ResponseOp);
  });
  // A nested transaction's header has no revision.
  return { header: create(ResponseHeader), succeeded: path.succeeded, responses };
}

function rangeIn(store: Mvcc, request: RangeRequest): ResponseOp["responseRange"] {
  const found = store.range(request);
  // The path has been checked. A negative revision that passed the check means the current revision.
  if (isError(found)) return null;
  return { ...found.response, header: revisionHeader(found.revision) };
}
