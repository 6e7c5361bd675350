/**
 * etcd has keys, not locks, so only requests show which keys a client means as locks. They never decide who owns a key
 * or how it was lost: `ownership.ts` derives that from applied entries.
 */
import { type Bytes, prefixEnd } from "../core/api/bytes.ts";
import { leaseHex, type LeaseId, NO_LEASE } from "../core/api/ids.ts";
import type * as m from "../core/api/messages.ts";
import type { AnyMethod, RequestOf } from "../core/api/methods.ts";
import type { MvccKeyRange } from "../core/mvcc/span.ts";

export type Intent =
  /** Puts a leased key only if it does not exist. */
  | { readonly is: "acquire"; readonly key: Bytes }
  /** Reads a prefix in order of revision. */
  | { readonly is: "queue"; readonly prefix: Bytes }
  /** Asks the Lock or Election service to put a key in this span. */
  | { readonly is: "join"; readonly span: MvccKeyRange }
  | { readonly is: "delete"; readonly span: MvccKeyRange; readonly byService?: true }
  | { readonly is: "revoke"; readonly lease: LeaseId };

export function intentsOf(method: AnyMethod, body: object): readonly Intent[] {
  switch (method) {
    case "KV/Range": {
      const { key, rangeEnd, sortTarget } = body as m.RangeRequest;
      if (rangeEnd === "" || (sortTarget !== "CREATE" && sortTarget !== "MOD")) return [];
      // A client with a namespace reads "all keys" as its prefix followed by a zero byte.
      return [{ is: "queue", prefix: key.endsWith("\0") ? key.slice(0, -1) : key }];
    }
    case "KV/Txn":
      return txnIntents(body as m.TxnRequest, []);
    case "Lock/Lock":
    case "Election/Campaign": {
      const { name, lease } = body as RequestOf<typeof method>;
      const prefix = `${name}/`;
      const span =
        lease === NO_LEASE
          ? { key: prefix, rangeEnd: prefixEnd(prefix) }
          : { key: prefix + goHex(lease), rangeEnd: "" };
      return [
        { is: "queue", prefix },
        { is: "join", span },
      ];
    }
    case "KV/DeleteRange": {
      const { key, rangeEnd } = body as m.DeleteRangeRequest;
      return [{ is: "delete", span: { key, rangeEnd } }];
    }
    case "Lock/Unlock":
      return serviceDelete((body as RequestOf<typeof method>).key);
    case "Election/Resign":
      return serviceDelete((body as RequestOf<typeof method>).leader?.key ?? "");
    case "Lease/LeaseRevoke":
      return [{ is: "revoke", lease: (body as m.LeaseRevokeRequest).id }];
    default:
      return [];
  }
}

function serviceDelete(key: Bytes): Intent[] {
  return [{ is: "delete", span: { key, rangeEnd: "" }, byService: true }];
}

function txnIntents({ compare, success, failure }: m.TxnRequest, outer: readonly Bytes[]): Intent[] {
  const guarded = [...outer, ...compare.filter(testsAbsence).map(({ key }) => key)];
  return [...success, ...failure].flatMap(({ requestPut: put, requestRange, requestDeleteRange, requestTxn }) => {
    if (requestRange !== null) return intentsOf("KV/Range", requestRange);
    if (requestDeleteRange !== null) return intentsOf("KV/DeleteRange", requestDeleteRange);
    if (requestTxn !== null) return txnIntents(requestTxn, guarded);
    if (put === null || put.lease === NO_LEASE || !guarded.includes(put.key) || isNamedAfterLease(put)) return [];
    return [{ is: "acquire", key: put.key }];
  });
}

function testsAbsence({ target, version, createRevision, modRevision }: m.Compare): boolean {
  return target !== "VALUE" && target !== "LEASE" && (version ?? createRevision ?? modRevision ?? 0) === 0;
}

/** No other client competes for such a key. It is a place in a queue, as in etcd's mutex and election recipes. */
function isNamedAfterLease({ key, lease }: m.PutRequest): boolean {
  return [lease, goHex(lease), leaseHex(lease)].some((name) => key.endsWith(`/${name}`));
}

/** Go's `%x`. */
function goHex(lease: LeaseId): string {
  return BigInt(lease).toString(16);
}
