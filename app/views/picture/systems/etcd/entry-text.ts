/** Words log entries by whose lease or key they concern. Ids and full keys stay in the details. */
import { type EntryView, KEYS_SHOWN, type ProcessId } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { STACK_MESSAGES } from "../../model/messages.ts";

export interface Naming {
  readonly lang: Lang;
  readonly nameOf: (client: ProcessId) => string;
  /** The lock's key, or the prefix of its keys. Null in a run without lock clients. */
  readonly lock: string | null;
  /** The store's keys. A short name must not fit two of them. */
  readonly keys: readonly string[];
}

type Keys = Pick<EntryView, "owner" | "lease" | "keys">;

/** A verb and its object. Null for an entry that concerns no lease or key, and so keeps its own label. */
export function entryText(entry: EntryView, naming: Naming): readonly [string, string] | null {
  const messages = STACK_MESSAGES[naming.lang];
  const { action, owner, client, keys, counts, isTxn } = entry;
  if (action === "other") return null;
  // A request that changes nothing, such as a transaction whose comparison failed, is in the log all the same.
  const changed = counts && counts.put + counts.deleted;
  const verb = changed === 0 ? messages.unchanged : messages.actions[entry.isExpiry ? "expire" : action];
  if (action === "grant" || action === "revoke")
    return [verb, owner === null ? messages.aLease : messages.leaseOf(naming.nameOf(owner))];
  const nameFrom = (first: number, count = 1): string =>
    count > 1
      ? messages.keys(count)
      : keyName({ ...entry, keys: keys.slice(first), ...(first > 0 && { owner: null }) }, naming);
  if (counts !== undefined && counts.put > 0 && counts.deleted > 0)
    return messages.mixed(nameFrom(0, counts.put), nameFrom(Math.min(counts.put, KEYS_SHOWN), counts.deleted));
  const name = nameFrom(0, changed);
  const isUndecided = isTxn === true && counts === undefined;
  const isAttempt = isUndecided || changed === 0;
  // Where the clients compete for one key, the key's name does not say whose entry this is.
  if (client === null || keys[0] !== naming.lock || (isAttempt && action === "delete"))
    return [isUndecided ? messages.txn : verb, name];
  return [messages.by[isUndecided ? "tries" : isAttempt ? "fails" : action](naming.nameOf(client)), name];
}

/** The owner of a key whose name was generated. Null for any other key. */
export function namesakeOf({ owner, lease, keys: [key] }: Keys, { lock }: Naming): ProcessId | null {
  if (key === undefined || lease === null) return null;
  const isInQueue = lock !== null && key.startsWith(`${lock}/`);
  return isInQueue || lease === key.split("/").at(-1)?.padStart(lease.length, "0") ? owner : null;
}

/** A key whose name was generated is called after its owner, and any other by the shortest end that is unique. */
export function keyName(subject: Keys, naming: Naming): string {
  const messages = STACK_MESSAGES[naming.lang];
  const [key] = subject.keys;
  if (key === undefined) return messages.aKey;
  const namesake = namesakeOf(subject, naming);
  if (namesake !== null) return messages.keyOf(naming.nameOf(namesake));
  const parts = key.split("/");
  if (key.startsWith("[")) return key;
  const isClear = (end: string): boolean =>
    end !== "" && end !== "*" && naming.keys.every((other) => other === key || !`/${other}`.endsWith(`/${end}`));
  return parts.map((_, i) => parts.slice(i).join("/")).findLast(isClear) ?? key;
}
