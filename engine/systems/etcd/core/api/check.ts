/**
 * Request validation that does not depend on the store. The receiving member runs it before proposing anything, in
 * etcd's order (server/etcdserver/api/v3rpc/key.go).
 */
import type { EtcdRules } from "../releases.ts";
import type { Bytes } from "./bytes.ts";
import { type EtcdError, etcdError } from "./errors.ts";
import type { DeleteRangeRequest, PutRequest, RangeRequest, RequestOp, TxnRequest } from "./messages.ts";

/** The default of etcd's --max-txn-ops. */
export const MAX_TXN_OPS = 128;
/** The default of etcd's --max-request-bytes, which is measured on the proposal. */
export const MAX_REQUEST_BYTES = 1_572_864;

export function checkRange({ key, sortOrder }: RangeRequest, rules: EtcdRules): EtcdError | null {
  if (key === "") return etcdError("EmptyKey");
  return rules.sortOrderChecked && sortOrder === "UNRECOGNIZED" ? etcdError("InvalidSortOption") : null;
}

export function checkPut({ key, value, lease, ignoreValue, ignoreLease }: PutRequest): EtcdError | null {
  if (key === "") return etcdError("EmptyKey");
  if (ignoreValue && value !== "") return etcdError("ValueProvided");
  if (ignoreLease && lease !== "0") return etcdError("LeaseProvided");
  return null;
}

export function checkDeleteRange({ key }: DeleteRangeRequest): EtcdError | null {
  return key === "" ? etcdError("EmptyKey") : null;
}

export function checkTxn(request: TxnRequest, rules: EtcdRules, maxOps = MAX_TXN_OPS): EtcdError | null {
  const problem = checkOps(request, maxOps, rules);
  if (problem !== null) return problem;
  for (const branch of [request.success, request.failure]) {
    const touched = touchedBy(branch);
    if (touched === null) return etcdError("DuplicateKey");
  }
  return null;
}

/** The longest of the three lists is charged to the budget, and nested transactions share the remainder. */
function checkOps({ compare, success, failure }: TxnRequest, budget: number, rules: EtcdRules): EtcdError | null {
  const ops = Math.max(compare.length, success.length, failure.length);
  if (ops > budget) return etcdError("TooManyOps");
  if (compare.some(({ key }) => key === "")) return etcdError("EmptyKey");
  for (const op of [...success, ...failure]) {
    const problem = checkOp(op, budget - ops, rules);
    if (problem !== null) return problem;
  }
  return null;
}

function checkOp(op: RequestOp, budget: number, rules: EtcdRules): EtcdError | null {
  const { requestRange, requestPut, requestDeleteRange, requestTxn } = op;
  if (requestRange !== null) return checkRange(requestRange, rules);
  if (requestPut !== null) return checkPut(requestPut);
  if (requestDeleteRange !== null) return checkDeleteRange(requestDeleteRange);
  if (requestTxn !== null) return checkOps(requestTxn, budget, rules);
  // etcd returns this error for an empty operation.
  return etcdError("KeyNotFound");
}

/** The keys that a transaction branch puts, and the ranges that it deletes. */
interface Touched {
  readonly puts: Set<Bytes>;
  readonly deletes: { readonly from: Bytes; readonly to: Bytes | null }[];
}

/**
 * A branch may not put a key twice, or both put and delete it. Only one branch of a nested transaction runs, so its two
 * branches may overlap. Returns null on a duplicate key.
 */
function touchedBy(ops: readonly RequestOp[]): Touched | null {
  const puts = new Set<Bytes>();
  const deletes = ops.flatMap(({ requestDeleteRange }) =>
    requestDeleteRange === null ? [] : [spanOf(requestDeleteRange)],
  );
  const clashes = (key: Bytes): boolean => deletes.some((span) => isIn(span, key));
  for (const { requestTxn } of ops) {
    if (requestTxn === null) continue;
    const [then, orElse] = [touchedBy(requestTxn.success), touchedBy(requestTxn.failure)];
    if (then === null || orElse === null) return null;
    for (const key of then.puts) {
      if (puts.has(key) || clashes(key)) return null;
      puts.add(key);
    }
    for (const key of orElse.puts) {
      if ((puts.has(key) && !then.puts.has(key)) || clashes(key)) return null;
      puts.add(key);
    }
    deletes.push(...then.deletes, ...orElse.deletes);
  }
  for (const { requestPut } of ops) {
    if (requestPut === null) continue;
    if (puts.has(requestPut.key) || clashes(requestPut.key)) return null;
    puts.add(requestPut.key);
  }
  return { puts, deletes };
}

/** Like etcd's check, this treats a range end of `\0` as a literal byte, which makes the range empty. */
function spanOf({ key, rangeEnd }: DeleteRangeRequest): Touched["deletes"][number] {
  return { from: key, to: rangeEnd === "" ? null : rangeEnd };
}

function isIn({ from, to }: Touched["deletes"][number], key: Bytes): boolean {
  return to === null ? key === from : key >= from && key < to;
}

/** Whether both branches contain only ranges, so that the transaction can be served as a read. */
export function isReadOnlyTxn({ success, failure }: TxnRequest): boolean {
  return [...success, ...failure].every(({ requestRange }) => requestRange !== null);
}

/** Whether every range is serializable, so that the member can answer from its local state. */
export function isSerializableTxn({ success, failure }: TxnRequest): boolean {
  return [...success, ...failure].every(({ requestRange }) => requestRange?.serializable === true);
}
