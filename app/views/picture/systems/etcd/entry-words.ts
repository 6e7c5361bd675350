/** An entry's name. It says what the request asked for, so it is the same on every member, and on its way there. */
import { type EntryView, ownerOfKey } from "../../../../../engine/index.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import type { Chain } from "../../model/chain.ts";
import type { EntryWords } from "../../model/content.ts";
import { keyName, namesakeOf, type Naming } from "./entry-text.ts";
import { requestOf, revokedLease } from "./write-chain.ts";
import { PICTURE_MESSAGES } from "../../scene/messages.ts";

type Meaning = Pick<EntryView, "action" | "client" | "owner" | "lease" | "keys" | "isTxn" | "isExpiry" | "asked">;

/** Null for an entry that concerns no lease or key. */
export function entryWords(entry: Meaning, naming: Naming): EntryWords | null {
  const { verbs } = PICTURE_MESSAGES[naming.lang];
  const asked = { ...entry, ...entry.asked };
  const { action, owner } = asked;
  if (action === "other") return null;
  if (action === "put" || action === "delete")
    return { verb: entry.isTxn ? verbs.tries[action] : verbs[action], glyph: "key", name: subjectOf(asked, naming) };
  const name = owner === null ? "" : naming.nameOf(owner);
  return { verb: verbs[entry.isExpiry ? "expire" : action], glyph: "lease", name };
}

/** A lock's key is called after its owner, and a key for which the clients compete after the client that asked. */
function subjectOf(entry: Meaning, naming: Naming): string {
  const { client, keys } = entry;
  const namesake = namesakeOf(entry, naming);
  if (namesake !== null) return naming.nameOf(namesake);
  const name = keyName(entry, naming);
  const [key] = keys;
  const isShared = key === undefined || (naming.lock !== null && key.endsWith(naming.lock));
  if (isShared && client !== null) return naming.nameOf(client);
  // The API server of Kubernetes writes the lock's object in its own name.
  return key === undefined && entry.action === "put" ? (naming.lock ?? name) : name;
}

/** The member turns these calls into transactions. */
const TRANSACTIONS: ReadonlySet<string> = new Set([
  "KV/Txn",
  "Lock/Lock",
  "Election/Campaign",
  "Election/Proclaim",
  "Election/Resign",
]);

/** The entry that a write or an expiry is about to become. Null for any other chain. */
export function comingEntry(view: Mirror, legs: Chain["legs"]): Meaning | null {
  const { cause, from: client = null } = legs[0] ?? {};
  const { etcd } = view;
  if (etcd === null || (cause?.is !== "write" && cause?.is !== "expiry")) return null;
  if (cause.is === "expiry" || cause.action === "revoke") {
    const lease = revokedLease(view, legs) ?? null;
    const owner = etcd.leases.get(lease ?? "")?.grantedTo ?? null;
    return { action: "revoke", client, owner, lease, keys: [], ...(cause.is === "expiry" && { isExpiry: true }) };
  }
  const { action } = cause;
  if (action === "grant") return { action, client, owner: client, lease: null, keys: [] };
  const { target, method = "" } = requestOf(view, legs) ?? {};
  const lastPut = etcd.keys.get(target?.key ?? "")?.changes.findLast(({ type }) => type === "put");
  const put = action === "put" ? { lease: target?.lease ?? null, client } : (lastPut ?? { lease: null, client: null });
  return {
    action,
    client,
    owner: ownerOfKey(put, etcd.leases),
    lease: put.lease,
    keys: target === undefined ? [] : [target.key],
    ...(TRANSACTIONS.has(method) && { isTxn: true }),
  };
}
