/** The lease that a request names. It links the connections that one worker of a real client uses. */
import { type LeaseId, NO_LEASE } from "./ids.ts";
import type * as m from "./messages.ts";
import type { AnyMethod } from "./methods.ts";

/** For LeaseGrant, `body` may also be the response, which has the id that the server chose. */
export function namedLease(method: AnyMethod, body: object): LeaseId | null {
  const fields = body as { readonly id?: LeaseId; readonly lease?: LeaseId; readonly leader?: m.LeaderKey | null };
  if (method === "KV/Txn") return leaseInTxn(body as m.TxnRequest);
  const lease = method.startsWith("Lease/") ? fields.id : (fields.lease ?? fields.leader?.lease);
  return lease === undefined || lease === NO_LEASE ? null : lease;
}

function leaseInTxn({ success, failure }: m.TxnRequest): LeaseId | null {
  for (const { requestPut, requestTxn } of [...success, ...failure]) {
    const lease = requestTxn === null ? (requestPut?.lease ?? NO_LEASE) : leaseInTxn(requestTxn);
    if (lease !== null && lease !== NO_LEASE) return lease;
  }
  return null;
}
