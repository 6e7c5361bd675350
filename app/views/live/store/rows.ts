/** Chooses the rows that the store shows. */
import {
  watchCovers,
  nameOf,
  type EtcdView,
  KEYS_SEARCHED,
  KEYS_SHOWN,
  type KeyView,
  type LeaseView,
  type WatchView,
} from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { keyCount } from "../panels/etcd/keyspace.ts";
import type { KeyState } from "../../stage/store/rows.ts";
import { STORE_MESSAGES } from "./messages.ts";

export const KEY_ROWS_MAX = 40;
/** The number of leases that are shown although none of their keys has a row. */
const OTHER_LEASES_MAX = 6;
const WATCH_ROWS_MAX = 12;

export interface KeyRows {
  readonly keys: readonly KeyState[];
  /** The leases of those keys, and a few others. The view drops old leases to stay small. */
  readonly leases: readonly LeaseView[];
  /** The number of keys that match the query, including those without a row. */
  readonly matches: number;
  readonly hiddenLeases: number;
}

const modRevision = ({ changes }: KeyView): number => changes.at(-1)?.revision ?? 0;

/** The most recently changed keys whose name, lease id or lease holder contains `query`. An exact match is always shown. */
export function keyRows(etcd: EtcdView, query: string): KeyRows {
  const holder = (lease: LeaseView | undefined): string => (lease?.grantedTo ? nameOf({ etcd }, lease.grantedTo) : "");
  const leaseMatches = (id: string): boolean => {
    const lease = etcd.leases.get(id);
    return lease !== undefined && (id.endsWith(query) || holder(lease).includes(query));
  };
  const matches = [...etcd.keys.values()].filter((key) => key.id.includes(query) || leaseMatches(groupOf(key, etcd)));
  const shown = matches
    .toSorted((a, b) => Number(b.id === query) - Number(a.id === query) || modRevision(b) - modRevision(a))
    .slice(0, KEY_ROWS_MAX);
  const keys = shown.sort((a, b) => (a.id < b.id ? -1 : 1)).map((key) => ({ ...key, group: groupOf(key, etcd) }));
  const hasRow = ({ id }: LeaseView): boolean => keys.some(({ group }) => group === id);
  const all = [...etcd.leases.values()];
  const others = all
    .filter((lease) => !hasRow(lease) && leaseMatches(lease.id))
    .reverse()
    .sort((a, b) => Number(a.endedAt !== null) - Number(b.endedAt !== null));
  const leases = [...all.filter(hasRow), ...others.slice(0, OTHER_LEASES_MAX)];
  return { keys, leases, matches: matches.length, hiddenLeases: Math.max(0, others.length - OTHER_LEASES_MAX) };
}

/** Says which keys and leases have no row. It is empty if all have one. */
export function omissions(
  etcd: EtcdView,
  { matches, hiddenLeases }: KeyRows,
  query: string,
  { lang, number }: Language,
): string {
  const messages = STORE_MESSAGES[lang];
  const total = keyCount(etcd);
  const notes =
    query === ""
      ? [
          matches === 0 && total === 0 && messages.empty,
          matches > KEY_ROWS_MAX && messages.someKeys(KEY_ROWS_MAX, number(total)),
        ]
      : [
          matches === 0 && messages.noMatch,
          // The engine returns at most KEYS_SHOWN matches.
          matches > KEY_ROWS_MAX &&
            messages.someMatches(KEY_ROWS_MAX, matches < KEYS_SHOWN ? `${matches}` : `${KEYS_SHOWN}+`),
          total > KEYS_SEARCHED && messages.searched,
        ];
  return [...notes, hiddenLeases > 0 && messages.moreLeases(hiddenLeases)].filter(Boolean).join(" ");
}

function groupOf(key: KeyView, etcd: EtcdView): string {
  const last = key.changes.at(-1);
  return last?.type === "put" ? (last.lease ?? "no-lease") : (deletingLease(key, etcd)?.id ?? "deleted");
}

/** The lease whose end deleted the key, while the view still has it. */
function deletingLease({ changes }: KeyView, { leases }: EtcdView): LeaseView | undefined {
  const last = changes.at(-1);
  const lease = leases.get(changes.at(-2)?.lease ?? "");
  return last?.type === "delete" && lease?.endedAt === last.at ? lease : undefined;
}

/** One row for each watch. A client library resumes a broken watch as a new one, which continues the same row. */
export function watchRows(etcd: EtcdView, query: string): { rows: WatchView[]; hidden: number } {
  const rows: WatchView[] = [];
  for (const watch of [...etcd.watches.values()].sort((a, b) => a.since - b.since)) {
    const at = rows.findIndex((earlier) => continues(watch, earlier));
    const earlier = rows[at];
    if (earlier === undefined) rows.push(watch);
    else
      rows[at] = {
        ...watch,
        firstRevision: earlier.firstRevision,
        receivedRevision: Math.max(watch.receivedRevision, earlier.receivedRevision),
        delivered: [...earlier.delivered.filter(({ revision }) => revision < watch.startRevision), ...watch.delivered],
      };
  }
  const matches = rows
    .filter(
      ({ target, client }) => `${target}\n${nameOf({ etcd }, client)}`.includes(query) || watchCovers(target, query),
    )
    .sort((a, b) => Number(a.state === "cancelled") - Number(b.state === "cancelled"));
  return { rows: matches.slice(0, WATCH_ROWS_MAX), hidden: Math.max(0, matches.length - WATCH_ROWS_MAX) };
}

function continues(watch: WatchView, earlier: WatchView): boolean {
  const isResumed = watch.startRevision > earlier.receivedRevision && earlier.state === "cancelled";
  return isResumed && watch.client === earlier.client && watch.target === earlier.target;
}
