/** Reads a log entry's cell, or a key's card, and decides whether it is true. */
import type { CellContent } from "../../../../app/views/picture/model/content.ts";
import type { TxnRequest } from "../../../../engine/systems/etcd/core/api/messages.ts";
import { letterOf } from "./rule.ts";
import type { LogEntry, TrueMember, Truth } from "./truth.ts";

/** Whether a name such as "A’s key" or "backup" describes this key. */
export function namesKey(name: string, key: string, truth: Truth, lock = ""): boolean {
  if (name === "a key") return true;
  const owner = /^(.+)’s key$/.exec(name)?.[1];
  if (owner === undefined) return `/${key}`.endsWith(`/${name.replace(/\*$/, "")}`);
  // Only a key that a client made for itself is that client's.
  if (!key.startsWith(`${lock}/`) || lock === "") return false;
  const put = truth.history.find(({ kv }) => kv.key === key);
  return put === undefined || truth.leaseOwners.get(put.kv.lease) === owner;
}

interface Write {
  readonly verb: string;
  readonly key: string;
}

function writesOf({ success, failure }: TxnRequest): Write[] {
  return [...success, ...failure].flatMap(({ requestPut, requestDeleteRange }) => [
    ...(requestPut ? [{ verb: "try to put", key: requestPut.key }] : []),
    ...(requestDeleteRange ? [{ verb: "try to delete", key: requestDeleteRange.key }] : []),
  ]);
}

/** A Kubernetes Lease names its writer. A release names nobody, and may be that of any client that has had the Lease. */
function writerOfLease(txn: TxnRequest | null, { leaseOwners }: Truth, shown: string): string | undefined {
  const identity = /"holderIdentity":"([^"]*)"/.exec(txn?.success[0]?.requestPut?.value ?? "")?.[1];
  return identity === ""
    ? [...leaseOwners.values()].find((who) => who === shown)
    : identity && leaseOwners.get(identity);
}

export type Cell = Pick<CellContent, "verb" | "name" | "outcome">;

/** The visible verb and name must be what the entry's request asks for. */
export function isTrueName({ verb: [verb], name }: Cell, entry: LogEntry, truth: Truth, lock = ""): boolean {
  const { request, asker } = truth.meaningOf(entry);
  const { put, deleteRange, txn, leaseGrant, leaseRevoke, clusterMemberAttrSet } = request;
  if (clusterMemberAttrSet !== null) return verb === "announce" && name === clusterMemberAttrSet.name;
  if (leaseGrant !== null) return verb === "grant lease" && letterOf(name) === asker;
  if (leaseRevoke !== null) {
    const isOwners = name === "" || letterOf(name) === truth.leaseOwners.get(leaseRevoke.id);
    return isOwners && verb === (asker === undefined ? "expire lease" : "revoke lease");
  }
  const writes = [
    ...(put ? [{ verb: "put", key: put.key }] : []),
    ...(deleteRange ? [{ verb: "delete", key: deleteRange.key }] : []),
    ...(txn ? writesOf(txn) : []),
  ];
  // A lock's entry is called after a client.
  const names = (key: string): boolean =>
    /^[A-Z]$/.test(name)
      ? name === (asker ?? writerOfLease(txn, truth, name)) || namesKey(`${name}’s key`, key, truth, lock)
      : namesKey(name, key, truth, lock);
  // A transaction may be called after any of its writes.
  return writes.some((write) => write.verb === verb && names(write.key));
}

/** A member marks only the entries that it has applied. */
export function isTrueOutcome({ outcome }: Cell, entry: LogEntry, member: TrueMember, truth: Truth): boolean {
  const { request, applied } = truth.meaningOf(entry);
  if (applied === undefined || member.applied < entry.index || request.clusterMemberAttrSet) return outcome === null;
  const hasEffect = applied.changes.length > 0 || applied.granted !== null || applied.ended !== null;
  return outcome === (hasEffect ? request.txn && "tick" : "cross");
}
