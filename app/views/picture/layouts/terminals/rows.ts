/** The store as a list: the keys in their order, the terminals' queues, and the leases and watches that have no key. */
import { nameOf, type EtcdView, isTerminal, type KeyView, watchCovers } from "../../../../../engine/index.ts";
import { currentStep, isApplied, isDeletion } from "../../model/chain.ts";
import { leaseModel } from "../../systems/etcd/keys.ts";
import { latestLeader, storeOf } from "../../systems/etcd/member-store.ts";
import { leaseText } from "../../model/key-model.ts";
import { STACK_MESSAGES } from "../../model/messages.ts";
import type { LeaseContent } from "../../model/content.ts";
import { leaseContent } from "../../scene/key-content.ts";
import { PICTURE_MESSAGES } from "../../scene/messages.ts";
import type { SceneContent } from "../../scene-content.ts";
import { queueCards, queueName, queuesOf } from "../../systems/etcd/queues.ts";
import { entryOf, keysOf, revokedLease } from "../../systems/etcd/write-chain.ts";
import { TERMINAL_MESSAGES } from "./messages.ts";

/** A store may have thousands of rows, so a row gets its words only when it is in sight. */
export interface Row {
  /** `coming`: a put is on its way to a new key. `deleted`: the shown cause has just deleted it. */
  readonly is: "key" | "coming" | "deleted" | "lease" | "watch" | "queue" | "hint";
  readonly id: string;
  /** Replaces the value. */
  readonly remark?: string;
  readonly holds?: boolean;
}

export interface KeyList {
  readonly rows: readonly Row[];
  /** The keys and the lease that the shown cause changes. */
  readonly changed: ReadonlySet<string>;
  /** The row to keep in sight, and a value that changes whenever it must be scrolled to again. */
  readonly sought: { readonly index: number; readonly reason: string } | null;
  readonly keys: EtcdView["keys"];
}

export interface ListOptions {
  /** Default: those of the shown member's store. */
  readonly keys?: EtcdView["keys"];
  readonly query?: string;
  /** A dotted row shows where the first command's key will land. */
  readonly hasHint?: boolean;
}

type Source = Pick<SceneContent, "view" | "model" | "language" | "chain">;

const isLive = (key: KeyView | undefined): boolean => key?.changes.at(-1)?.type === "put";

export function keyListOf(source: Source, options: ListOptions = {}): KeyList {
  const { view, model, language } = source;
  const store = storeOf(view, model.store.member).etcd;
  const { keys = store.keys, query = "", hasHint = false } = options;
  const { changed, passing } = causeRows(source, keys);
  const queued = queuesOf(store).flatMap((queue): Row[] => [
    { is: "queue", id: queueName(queue, language.lang) },
    ...queueCards(queue, view, store, language.lang).map(({ id, owner, rank, holds, isOrphan }): Row => {
      const standing = isOrphan ? PICTURE_MESSAGES[language.lang].orphaned[0] : rank;
      const remark = [owner && nameOf(view, owner), standing].filter(Boolean).join(": ");
      return { is: "key", id, remark, holds };
    }),
  ]);
  const inQueue = new Set(queued.map(({ id }) => id));
  const live = [...keys.values()].filter(isLive).map(({ id }): Row => ({ is: "key", id }));
  const ordered = [...live.filter(({ id }) => !inQueue.has(id)), ...passing].sort((a, b) => (a.id < b.id ? -1 : 1));
  const leases = [...store.leases.values()].filter((lease) => lease.endedAt === null && lease.keys.length === 0);
  const targets = new Set(activeWatches(store).map(({ target }) => target));
  const unmatched = [...targets].filter((target) => ![...live, ...passing].some(({ id }) => watchCovers(target, id)));
  const all: Row[] = [
    ...ordered,
    ...queued,
    ...leases.map(({ id }): Row => ({ is: "lease", id })),
    ...unmatched.map((id): Row => ({ is: "watch", id })),
    ...(hasHint ? [{ is: "hint", id: "" } as const] : []),
  ];
  const rows = query === "" ? all : all.filter(({ id }) => id.includes(query));
  return { rows, changed, keys, sought: soughtIn(rows, source, changed, keys) };
}

const activeWatches = ({ watches }: EtcdView) => [...watches.values()].filter(({ state }) => state !== "cancelled");

function causeRows({ view, chain }: Source, keys: EtcdView["keys"]): { changed: Set<string>; passing: Row[] } {
  if (chain === null || (chain.kind !== "write" && chain.kind !== "expiry") || currentStep(chain)?.state === "failed")
    return { changed: new Set(), passing: [] };
  const { legs } = chain;
  const entry = entryOf(view, chain);
  const isDone = entry !== undefined && isApplied(entry);
  const ids = keysOf(view, legs, entry);
  const missing = ids.filter((id) => !isLive(keys.get(id)) && (isDone ? keys.has(id) : !isDeletion(legs)));
  // A member that is behind has not deleted a key that it has never had.
  const passing = missing.map((id): Row => ({ is: isDone ? "deleted" : "coming", id }));
  const lease = revokedLease(view, legs) ?? (entry?.action === "grant" ? entry.lease : null);
  return { changed: new Set(lease ? [...ids, lease] : ids), passing };
}

/** The cause's row, or else the followed one, the key that the user has changed last, or a queue's first. */
function soughtIn(
  rows: readonly Row[],
  source: Source,
  changed: ReadonlySet<string>,
  keys: EtcdView["keys"],
): KeyList["sought"] {
  const { view, chain, model } = source;
  const store = storeOf(view, model.store.member).etcd;
  const isUsers = (id: string): boolean => {
    const last = keys.get(id)?.changes.at(-1);
    return last?.revision === store.revision && isTerminal(store, last.client);
  };
  const tests: (readonly [reason: string, test: (row: Row) => boolean])[] = [
    [`cause ${chain?.id}`, ({ id }) => changed.has(id)],
    [`followed ${model.followed?.id}`, ({ id }) => model.marks.key.has(id)],
    ["hint", ({ is }) => is === "hint"],
    [`revision ${store.revision}`, ({ id }) => isUsers(id)],
    ["queue", ({ holds }) => holds === true],
  ];
  for (const [reason, test] of tests) {
    const index = rows.findIndex(test);
    if (index >= 0) return { index, reason };
  }
  return null;
}

export interface RowContent extends Row, LeaseContent {
  readonly name: string;
  readonly value: string;
  /** The value, as far as the run has kept it. */
  readonly whole: string;
  readonly revision: number | null;
  readonly watchers: string;
  /** The accessible name. */
  readonly label: string;
}

export function rowContent(row: Row, { keys }: KeyList, { view, model, language }: Source): RowContent {
  const { is, id, remark } = row;
  const { lang } = language;
  const messages = TERMINAL_MESSAGES[lang];
  const stack = STACK_MESSAGES[lang];
  const store = storeOf(view, model.store.member).etcd;
  const key = is === "key" ? keys.get(id) : undefined;
  const { value = "", revision = null, lease: attached = null } = key?.changes.at(-1) ?? {};
  const leaseId = is === "lease" ? id : attached;
  const owner = store.leases.get(leaseId ?? "")?.grantedTo;
  const lease = leaseId === null ? null : leaseModel(leaseId, store.leases.get(leaseId), latestLeader(view) !== null);
  const isWatchable = is !== "lease" && is !== "queue" && is !== "hint";
  const watches = activeWatches(store).filter(({ target }) => isWatchable && watchCovers(target, id));
  const watchers = [...new Set(watches.map(({ client }) => nameOf(view, client)))].join(", ");
  const name = is === "lease" ? messages.lease(id) : is === "hint" ? messages.landsHere : id;
  const remarks: Partial<Record<Row["is"], string>> = {
    coming: messages.coming,
    deleted: messages.deleted,
    watch: messages.unmatched,
    lease: messages.keyless(owner ? nameOf(view, owner) : "?"),
  };
  const shown = remark === undefined ? (remarks[is] ?? value) : [remark, value].filter(Boolean).join(" · ");
  const facts = [
    `${remarks[is] ?? value} ${revision === null ? "" : `(${stack.revision(revision)})`}`.trim(),
    remark,
    lease && `${stack.lease} ${leaseText(lease, view.at, lang, false)[0]}`,
    watchers && messages.watchedBy(watchers),
  ].filter(Boolean);
  return {
    ...row,
    ...leaseContent(lease, view.at, lang),
    name,
    value: shown,
    whole: key?.whole !== undefined && key.whole.revision === revision ? key.whole.text : value,
    revision,
    watchers,
    label: facts.length === 0 ? name : `${name}: ${facts.join(", ")}`,
  };
}
