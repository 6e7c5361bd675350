/** Chooses the keys, leases, watches and revisions of a replay's store that fit a story's stage. */
import type { Micros } from "../../../../../engine/index.ts";
import { leaseLeft, type Replay, storeAt, type StoreReplay } from "../../../../../engine/replay.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { FIRST_CHANGE } from "../../../stage/store/axis.ts";
import type { StoreModel, WatchRow } from "../../../stage/store/model.ts";
import { keyGroups } from "../../../stage/store/rows.ts";

type Change = StoreReplay["changes"][number];

/** The width of a character of a key's name, in em, and the least number of characters that the column fits. */
const NAME = { character: 0.62, min: 7, max: 14 };
/** The column fits `create_revision`. */
const NUMBER_NAMES_WIDTH = "8.75em";
/** The rows for keys and watches together, with and without the console above them. */
export const STORE_ROWS = { shared: 4, alone: 7 };
/** The columns of the revision axis, with and without lease cards beside it. */
const REVISIONS = { plain: 6, leased: 3 };

/** On a moving axis the last column is this many times as wide as the others, so that the newest value can be read. */
const LAST_COLUMN = 2;

export interface StoryStoreModel extends StoreModel {
  /** The number of existing keys that have no row. */
  readonly hiddenKeys: number;
  readonly isWindowed: boolean;
  readonly hasCards: boolean;
  /** Whether one lease is the story's subject, and so gets a large card. */
  readonly isAboutLease: boolean;
}

/** A run that consists of a single put is shown as that put's progress. */
export function isSinglePut({ changes, leases, lines }: StoreReplay): boolean {
  return changes.length <= 1 && leases.length === 0 && /\bput /.test(lines[0]?.text ?? "");
}

/** The latest change of each key, by importance: real clients' locks, the user's keys, existing keys, recent changes. */
export function rankedKeys(changes: readonly Change[], { account }: Replay): Change[] {
  const locks = [...new Set(account.holds.flatMap(({ isLease, identity }) => (isLease ? [] : identity)))];
  const isLock = ({ key, type }: Change): boolean =>
    locks.some((lock) => key === lock || (type === "put" && key.startsWith(`${lock}/`)));
  const own = new Set(changes.filter(({ isBackground }) => !isBackground).map(({ key }) => key));
  const rank = (change: Change): number =>
    4 * Number(isLock(change)) + 2 * Number(own.has(change.key)) + Number(change.type === "put");
  return [...new Map(changes.map((change) => [change.key, change])).values()].toSorted(
    (a, b) => rank(b) - rank(a) || b.revision - a.revision,
  );
}

/**
 * If all of a story's keys and revisions fit, they have their places from the start, so that nothing moves. Otherwise
 * the model has the most important keys and the latest revisions.
 */
export function storeModel(replay: Replay, at: Micros, lang: Lang, rows: number, hasNumbers = false): StoryStoreModel {
  const all = replay.store?.changes ?? [];
  const leaseIds = new Set(replay.store?.leases.map(({ id }) => id));
  const changes = sinceRestore(storeAt(replay, "changes", at));
  const revision = changes.at(-1)?.revision ?? 1;
  const watches = watchRows(replay, at, changes, rows > STORE_ROWS.shared ? 2 : 1);
  const hasCards =
    all.some(({ lease }) => lease !== null) || replay.store?.leases.some(({ isBackground }) => !isBackground) === true;
  const columns = hasCards ? REVISIONS.leased : REVISIONS.plain;
  const final = Math.max(FIRST_CHANGE, all.at(-1)?.revision ?? 0);
  const isShort = final < FIRST_CHANGE + columns && revision <= final;
  const room = rows - watches.length;
  const fits = isShort && leaseIds.size <= 1 && new Set(all.map(({ key }) => key)).size <= room;
  const [chosen, spare] = fits ? allKeys(replay) : importantKeys(replay, at, changes, room);
  const groups = keyGroups(
    chosen.map(([id, lease]) => ({ id, group: lease ?? "no-lease", changes: changes.filter(({ key }) => key === id) })),
    leasesAt(replay, at).filter(({ id }) => id === spare || chosen.some(([, lease]) => lease === id)),
    lang,
    false,
  );
  const ids = chosen.map(([key]) => key);
  const last = isShort ? final : Math.max(revision, FIRST_CHANGE);
  const first = Math.max(FIRST_CHANGE, last - (hasCards && !isShort ? 2 : columns) + 1);
  const longest = Math.max(
    NAME.min,
    all.reduce((most, { key }) => Math.max(most, key.length + 1), 0),
  );
  const side = !hasCards ? "0em" : fits ? "42cqw" : "36cqw";
  const widths = {
    name: hasNumbers
      ? NUMBER_NAMES_WIDTH
      : `min(${NAME.character * Math.min(NAME.max, longest)}em, ${hasCards ? 28 : 32}cqw)`,
    next: hasCards ? "1em" : "0.5em",
    side,
  };
  return {
    revision,
    compactRevision: storeAt(replay, "compactions", at).at(-1)?.revision ?? -1,
    axis: { first, last, column: 1 / (last - first + (isShort ? 1 : LAST_COLUMN)), widths },
    groups,
    watches,
    hasNumbers,
    hasCards,
    isWindowed: !fits,
    hiddenKeys: fits
      ? 0
      : rankedKeys(changes, replay).filter(({ key, type }) => type === "put" && !ids.includes(key)).length,
    isAboutLease: fits && leaseIds.size === 1 && ids.length + watches.length <= 1,
  };
}

/** A cluster that is restored from a backup goes back to an earlier revision, and records all of its keys again. */
function sinceRestore(changes: readonly Change[]): readonly Change[] {
  const before = changes.findLastIndex(({ at, revision }, i) => {
    const next = changes[i + 1];
    return next !== undefined && next.at > at && next.revision < revision;
  });
  return changes.slice(before + 1);
}

/** The keys that get a row, each with its lease, and a lease that gets a card although it has no key. */
type Chosen = readonly [keys: readonly (readonly [key: string, lease: string | null])[], lease: string | undefined];

function allKeys({ store }: Replay): Chosen {
  const all = store?.changes ?? [];
  const leaseOf = (id: string) => all.find(({ key, lease }) => key === id && lease !== null)?.lease ?? null;
  const keys = [...new Set(all.map(({ key }) => key))].map((key) => [key, leaseOf(key)] as const);
  return [keys, store?.leases.find(({ isBackground }) => !isBackground)?.id];
}

function importantKeys(replay: Replay, at: Micros, changes: readonly Change[], rows: number): Chosen {
  const ranked = rankedKeys(changes, replay);
  const unused = leasesAt(replay, at).findLast(
    ({ id, isBackground, state }) => !isBackground && state === "alive" && ranked.every(({ lease }) => lease !== id),
  );
  // A deleted key stays beside the card of its lease, which says why it is gone.
  const leaseOf = (id: string) => changes.findLast(({ key, type }) => key === id && type === "put")?.lease ?? null;
  const keys = ranked.slice(0, rows - Number(unused !== undefined)).map(({ key }) => key);
  return [keys.toSorted().map((key) => [key, leaseOf(key)]), unused?.id];
}

function leasesAt(replay: Replay, at: Micros) {
  const latest = new Map(storeAt(replay, "leases", at).map((lease) => [lease.id, lease]));
  return Array.from(latest.values(), (lease) => ({
    ...lease,
    left: leaseLeft(replay, at, lease.id),
    age: at - lease.at,
  }));
}

/** The user's latest watches come first. */
function watchRows(replay: Replay, at: Micros, changes: readonly Change[], limit: number): WatchRow[] {
  const delivered = storeAt(replay, "delivered", at);
  const latest = changes.filter(({ revision }) => revision > (changes.at(-1)?.revision ?? 0) - REVISIONS.plain);
  const eventsOf = (id: string) => {
    const own = delivered.filter(({ watch, revision }) => watch === id && revision >= (latest[0]?.revision ?? 0));
    const sent = new Set(own.map(({ key, revision }) => `${revision} ${key}`));
    const events = latest.filter(({ key, revision }) => sent.has(`${revision} ${key}`));
    return { events, receivedRevision: events.at(-1)?.revision ?? 0 };
  };
  const rank = ({ isBackground, isCancelled }: StoreReplay["watches"][number]): number =>
    2 * Number(!isBackground) + Number(!isCancelled);
  return [...new Map(storeAt(replay, "watches", at).map((watch) => [watch.id, watch])).values()]
    .toSorted((a, b) => rank(a) - rank(b))
    .slice(-limit)
    .map(({ id, target, isCancelled, firstRevision }) => ({ id, target, isCancelled, firstRevision, ...eventsOf(id) }));
}
