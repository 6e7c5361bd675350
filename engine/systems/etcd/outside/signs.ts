/**
 * etcd has no locks, only keys. These are the signs by which a request shows that a key on a lease is meant as one: it is
 * put only if it is not there, or its prefix is read in order of revision, or given to the Lock or Election service.
 */
import type { Bytes } from "../../../etcd/api/bytes.ts";
import { type LeaseId, NO_LEASE } from "../../../etcd/api/ids.ts";
import type * as m from "../../../etcd/api/messages.ts";
import type { AnyMethod, RequestOf } from "../../../etcd/api/methods.ts";

export type Sign =
  | { readonly is: "uses" | "revokes"; readonly lease: LeaseId }
  | { readonly is: "guards" | "queues" | "deletes"; readonly key: Bytes };

export function signsOf(method: AnyMethod, body: object): readonly Sign[] {
  switch (method) {
    case "KV/Put":
      return uses(body as m.PutRequest);
    case "KV/Range": {
      const { key, rangeEnd, sortTarget } = body as m.RangeRequest;
      return rangeEnd !== "" && (sortTarget === "CREATE" || sortTarget === "MOD") ? [{ is: "queues", key }] : [];
    }
    case "KV/Txn":
      return ofTxn(body as m.TxnRequest);
    case "Lock/Lock":
    case "Election/Campaign": {
      const request = body as RequestOf<typeof method>;
      return [...uses(request), { is: "queues", key: `${request.name}/` }];
    }
    case "KV/DeleteRange":
    case "Lock/Unlock":
      return [{ is: "deletes", key: (body as RequestOf<typeof method>).key }];
    case "Election/Resign":
      return [{ is: "deletes", key: (body as RequestOf<typeof method>).leader?.key ?? "" }];
    case "Lease/LeaseRevoke":
      return [{ is: "revokes", lease: (body as m.LeaseRevokeRequest).id }];
    default:
      return [];
  }
}

function uses({ lease }: { readonly lease: LeaseId }): Sign[] {
  return lease === NO_LEASE ? [] : [{ is: "uses", lease }];
}

function ofTxn({ compare, success, failure }: m.TxnRequest): Sign[] {
  const guards = compare.filter(isAboutAbsence).map(({ key }): Sign => ({ is: "guards", key }));
  return [...guards, ...[...success, ...failure].flatMap(ofOperation)];
}

function isAboutAbsence({ target, version, createRevision, modRevision }: m.Compare): boolean {
  return target !== "VALUE" && target !== "LEASE" && (version ?? createRevision ?? modRevision ?? 0) === 0;
}

function ofOperation({ requestPut, requestRange, requestDeleteRange, requestTxn }: m.RequestOp): readonly Sign[] {
  if (requestPut !== null) return uses(requestPut);
  if (requestRange !== null) return signsOf("KV/Range", requestRange);
  if (requestDeleteRange !== null) return signsOf("KV/DeleteRange", requestDeleteRange);
  return requestTxn === null ? [] : ofTxn(requestTxn);
}
