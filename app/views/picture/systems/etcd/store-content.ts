/** What the store's row shows: a queue that ends in the holder's bay, a bay alone, or plain keys. */
import {
  clientName,
  type EtcdView,
  type LabView,
  type Micros,
  type ProcessId,
  SECOND,
} from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { Language } from "../../../../i18n/language.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { watcherNames } from "../../../../shared/view/watchers.ts";
import { hasLock, NAMED_MAX } from "../../../stage/lock/card-model.ts";
import { type Chain, isApplied } from "../../model/chain.ts";
import { type KeyModel, leaseText } from "../../model/key-model.ts";
import type { ComparisonContent, KeyContent, StoreContent } from "../../model/content.ts";
import { asDeleted, leaseContent } from "../../scene/key-content.ts";
import { failedComparisonOf } from "./comparison.ts";
import { keyCardsOn, leaseModel } from "./keys.ts";
import { latestLeader, type MemberStore } from "./member-store.ts";
import { STACK_MESSAGES } from "../../model/messages.ts";
import { PICTURE_MESSAGES } from "../../scene/messages.ts";
import { entryOf } from "./write-chain.ts";

export function storeContent(
  view: Mirror,
  lab: LabView,
  { keys, store }: { readonly keys: readonly KeyModel[]; readonly store: MemberStore },
  chain: Chain | null,
  language: Language,
): StoreContent {
  const { lang } = language;
  const messages = PICTURE_MESSAGES[lang];
  const form = formOf(view, lab);
  return {
    form,
    keys: keys.map((key) => keyContent(key, view.at, lang)),
    deleted: deletedKeys(view, store.etcd, chain, lang),
    // In the order of their grants, they would look like a queue.
    leases: keylessLeases(view, store.etcd, lang).sort((a, b) => a.letter.localeCompare(b.letter)),
    holder: lab.goal === "lead" ? messages.leader : messages.holder,
    about: {
      queue: lab.goal === "lead" ? messages.electionAbout : messages.queueAbout,
      single: messages.singleAbout,
      list: [""],
    }[form],
    comparison: form === "single" ? recentComparison(view) : null,
    watchers: form === "single" ? watchersOf(view, keys[0]?.id ?? lab.lock, language) : "",
  };
}

/** The keys that a cause has deleted from one member's store, as they were just before. */
function deletedKeys(view: Mirror, store: EtcdView, chain: Chain | null, lang: Lang): KeyContent[] {
  const { keys = [], revision } = (chain?.kind === "catch-up" ? undefined : entryOf(view, chain)) ?? {};
  const before = keys.flatMap((id) => {
    const key = store.keys.get(id);
    const last = key?.changes.at(-1);
    const isDeleted = key !== undefined && last?.type === "delete" && last.revision === revision;
    return isDeleted ? [[id, { ...key, changes: key.changes.slice(0, -1) }] as const] : [];
  });
  if (before.length === 0) return [];
  return keyCardsOn(view, { ...store, keys: new Map(before) }, lang).map((key) =>
    asDeleted(keyContent(key, view.at, lang), lang),
  );
}

const NO_KEY = {
  isOwners: true,
  rank: "",
  value: null,
  holds: false,
  isOrphan: false,
  watches: null,
  order: 0,
  entry: undefined,
};

function keylessLeases(view: Mirror, { leases }: EtcdView, lang: Lang): KeyContent[] {
  return [...leases.values()].flatMap((stored): KeyContent | [] => {
    const { id, grantedTo: owner, endedAt, keys } = stored;
    if (endedAt !== null || keys.length > 0 || owner === null) return [];
    const name = STACK_MESSAGES[lang].leaseOf(clientName(owner));
    const lease = leaseModel(id, stored, latestLeader(view) !== null);
    const label = `${name}: ${PICTURE_MESSAGES[lang].keyless.at(-1)}, ${leaseText(lease, view.at, lang, false)[0]}`;
    return { ...keyContent({ ...NO_KEY, id, name, owner, lease }, view.at, lang), is: "lease", label };
  });
}

const COMPARISON_STAYS: Micros = 2 * SECOND;

function recentComparison(view: Mirror): ComparisonContent | null {
  const found = failedComparisonOf(view, [...(view.etcd?.entries.values() ?? [])].findLast(isApplied));
  return found !== null && view.at < found.request.sentAt + COMPARISON_STAYS
    ? { ...found, skipped: found.request.txn?.success ?? [] }
    : null;
}

/** A user's program shows its form only by the keys that it has written. */
export function formOf({ etcd }: Mirror, lab: LabView): StoreContent["form"] {
  if (!hasLock(lab) || lab.isHolderUnknown) return "list";
  const isSingle = lab.lab === "etcd-txn" || lab.lab === "kube-lease" || etcd?.keys.has(lab.lock) === true;
  return isSingle ? "single" : "queue";
}

export function keyContent(
  key: KeyModel,
  at: Micros,
  lang: Lang,
  nameOf: (id: ProcessId) => string = clientName,
): KeyContent {
  const stack = STACK_MESSAGES[lang];
  const { name, owner, rank, value, order: revision, entry, lease } = key;
  const letter = owner === null || (value !== null && lease === null) ? "" : nameOf(owner);
  const facts = [
    value ?? rank,
    stack.revision(revision),
    entry !== undefined && stack.fromEntry(entry),
    `${stack.lease} ${leaseText(lease, at, lang, false)[0]}`,
    key.isOrphan && PICTURE_MESSAGES[lang].orphaned[0],
  ];
  return {
    ...key,
    is: "key",
    letter,
    ownName: key.isOwners ? "" : name,
    remark: [stack.revision(revision), PICTURE_MESSAGES[lang].shortRevision(revision)],
    timer: [stack.lease],
    ...leaseContent(lease, at, lang),
    label: `${name}: ${facts.filter(Boolean).join(", ")}`,
  };
}

function watchersOf(view: Mirror, key: string, { lang, list }: Language): string {
  const messages = PICTURE_MESSAGES[lang];
  const names = watcherNames(view, key);
  if (names.length === 0) return messages.noWatchers;
  return messages.watchers(names.length > NAMED_MAX ? messages.manyClients(names.length) : list(names), names.length);
}
