/** Stores a Lease in etcd as JSON, using a transaction that compares the key's mod revision. */
import { type Bytes, fromText, toText } from "../../etcd/core/api/bytes.ts";
import {
  Compare,
  DeleteRangeRequest,
  PutRequest,
  RangeRequest,
  RequestOp,
  type TxnRequest,
} from "../../etcd/core/api/messages.ts";
import type { ResponseOf } from "../../etcd/core/api/methods.ts";
import { create } from "../../etcd/core/api/proto.ts";
import { keyOf, type Lease } from "./api.ts";

export const storageKey = (name: string): Bytes => fromText(keyOf(name));
export const decodeLease = (value: Bytes): Lease => JSON.parse(toText(value)) as Lease;

export function readRequest(name: string): RangeRequest {
  return create(RangeRequest, { key: storageKey(name) });
}

export function leaseIn({ kvs: [kv] }: ResponseOf<"KV/Range">): Lease | null {
  return kv === undefined ? null : withResourceVersion(decodeLease(kv.value), kv.modRevision);
}

export function withResourceVersion({ metadata, spec }: Lease, revision: number): Lease {
  return { metadata: { ...metadata, resourceVersion: String(revision) }, spec };
}

/** If the comparison fails, the transaction reads the current value instead. */
export function compareAndSwapRequest(name: string, before: Lease | null, after: Lease | null): TxnRequest {
  const key = storageKey(name);
  const modRevision = Number(before?.metadata.resourceVersion ?? 0);
  const change =
    after === null
      ? { requestDeleteRange: create(DeleteRangeRequest, { key }) }
      : { requestPut: create(PutRequest, { key, value: fromText(JSON.stringify(after)) }) };
  return {
    compare: [create(Compare, { target: "MOD", result: "EQUAL", key, modRevision })],
    success: [create(RequestOp, change)],
    failure: [create(RequestOp, { requestRange: readRequest(name) })],
  };
}
