/** Finds what belongs to the followed client, key, lease or entry in each layer. */
import { type EntryView, type EtcdView, ownerOfKey } from "../../../../../engine/index.ts";
import type { Followed } from "../../../../shared/link/stack-focus.ts";
import { type Marks, NO_MARKS } from "../../model/follow.ts";

type Related = Pick<EntryView, "owner" | "lease" | "keys">;

const setOf = (ids: readonly (string | null)[]): Set<string> => new Set(ids.filter((id) => id !== null));

export function marksOf({ entries, keys, leases }: EtcdView, followed: Followed | null): Marks {
  if (followed === null) return NO_MARKS;
  const { kind, id } = followed;
  const isAbout = (one: Related): boolean =>
    kind === "key" ? one.keys.includes(id) : (kind === "client" ? one.owner : one.lease) === id;
  // Several clients may use one key in turn, so ownership is read from the store as it is now, not from old entries.
  const stored = [
    ...Array.from(leases.values(), (lease): Related => ({ owner: lease.grantedTo, lease: lease.id, keys: [] })),
    ...[...keys.values()].flatMap(({ id: key, changes }): Related[] => {
      const put = changes.findLast(({ type }) => type === "put");
      return put === undefined ? [] : [{ owner: ownerOfKey(put, leases), lease: put.lease, keys: [key] }];
    }),
  ];
  const entry = kind === "entry" ? entries.get(id) : undefined;
  const related = entry === undefined ? stored.filter(isAbout) : [entry];
  const lease = setOf(related.map((one) => one.lease));
  const isMarked = (one: EntryView): boolean =>
    isAbout(one) || (kind === "client" && one.client === id) || (one.action === "grant" && lease.has(one.lease ?? ""));
  return {
    client: setOf(kind === "client" ? [id] : [...related.map(({ owner }) => owner), entry?.client ?? null]),
    key: setOf(related.flatMap((one) => one.keys)),
    lease,
    entry: setOf(kind === "entry" ? [id] : [...entries.values()].filter(isMarked).map((one) => one.id)),
  };
}
