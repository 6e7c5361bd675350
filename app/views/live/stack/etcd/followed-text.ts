/** The headline of the key, lease or entry of etcd that the user follows. */
import { type EntryView, type EtcdView, present, SECOND, watchCovers } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { Language } from "../../../../i18n/language.ts";
import { cellAt } from "../../../../shared/view/entries.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { isApplied } from "../../../picture/model/chain.ts";
import { comparisonSentence, failedComparisonOf } from "../../../picture/systems/etcd/comparison.ts";
import { entryText, keyName } from "../../../picture/systems/etcd/entry-text.ts";
import { leaseModel } from "../../../picture/systems/etcd/keys.ts";
import { latestLeader, storeOf } from "../../../picture/systems/etcd/member-store.ts";
import { leaseText } from "../../../picture/model/key-model.ts";
import { ownWords } from "../../../picture/systems/raft/cell-content.ts";
import { STACK_MESSAGES } from "../../../picture/model/messages.ts";
import { namingOf } from "../../../picture/systems/etcd/naming.ts";
import type { StackModel } from "../../../picture/model/stack-model.ts";
import type { FollowedText } from "../live-system.ts";
import { stagesOf } from "../log-facts.ts";
import { DETAIL_MESSAGES } from "../frame/detail-messages.ts";

/** Null if nothing is followed, or if the view no longer has it. */
export function followedText(view: Mirror, model: StackModel, language: Language): FollowedText | null {
  const etcd = present(view.etcd, "a run on etcd");
  const { kind, id = "" } = model.followed ?? {};
  const { lang } = language;
  const messages = DETAIL_MESSAGES[lang].followed;
  const entry = kind === "entry" ? etcd.entries.get(id) : undefined;
  if (entry !== undefined) return aboutEntry(view, entry, language);
  if (kind === "key") return aboutKey(view, etcd, model, id, language);
  const lease = kind === "lease" ? etcd.leases.get(id) : undefined;
  if (lease === undefined) return null;
  const { aLease, leaseOf } = STACK_MESSAGES[lang];
  const stored = leaseModel(id, storeOf(view, model.store.member).etcd.leases.get(id), latestLeader(view) !== null);
  const left = lease.endedAt === null ? leaseText(stored, view.at, lang, false)[0] : messages.ended;
  const whose = lease.grantedTo === null ? aLease : leaseOf(namingOf(view, lang).nameOf(lease.grantedTo));
  return { title: messages.lease(whose, left), detail: extensionOf(view, id, lang) ?? [id, ...lease.keys].join(" · ") };
}

function aboutKey(
  view: Mirror,
  etcd: EtcdView,
  { keys }: StackModel,
  id: string,
  { lang, list }: Language,
): FollowedText {
  const messages = DETAIL_MESSAGES[lang].followed;
  const stack = STACK_MESSAGES[lang];
  const key = keys.find((one) => one.id === id);
  if (key === undefined) {
    const made = [...etcd.entries.values()].findLast((entry) => entry.keys[0] === id);
    const name = keyName(made ?? { owner: null, lease: null, keys: [id] }, namingOf(view, lang));
    return { title: messages.keyGone(name), detail: id };
  }
  const watches = [...etcd.watches.values()].filter(
    ({ state, target }) => state !== "cancelled" && watchCovers(target, id),
  );
  const watchers = [...new Set(watches.map(({ client }) => namingOf(view, lang).nameOf(client)))];
  const place = [key.value ?? key.rank, stack.revision(key.order)].filter(Boolean).join(", ");
  const origin = key.entry === undefined ? "" : ` ${messages.madeBy(key.entry)}`;
  return {
    title: messages.key(key.name, place) + origin,
    detail:
      extensionOf(view, key.lease?.id, lang) ??
      `${id} · ${watchers.length === 0 ? messages.unwatched : messages.watchedBy(list(watchers))}`,
  };
}

function aboutEntry(view: Mirror, entry: EntryView, language: Language): FollowedText {
  const { lang } = language;
  const { index, term, stage } = entry;
  const cell = [...view.logs.values()].map((log) => cellAt(log, index)).find((one) => one?.term === term);
  const { verb, name } = ownWords(cell ?? { kind: "no-op", label: "" }, lang);
  const what = entryText(entry, namingOf(view, lang))?.join(" ") ?? `${verb[0]} ${name}`.trim();
  const title = DETAIL_MESSAGES[lang].followed.entry(index, what);
  if (stage === "lost") return { title, detail: STACK_MESSAGES[lang].lost, entry };
  const surprise = isApplied(entry) ? surpriseOf(view, entry, cell?.label ?? "", lang) : null;
  if (surprise !== null) return { title, detail: surprise, entry };
  return { title, detail: "", stages: stagesOf(view, entry, language), entry };
}

/** Null unless the lease has more than its TTL left. */
function extensionOf({ etcd, at }: Mirror, id: string | null | undefined, lang: Lang): string | null {
  const { by, expiresAt, ttl = 0 } = etcd?.leases.get(id ?? "") ?? {};
  return by === "leader-change" && (expiresAt ?? 0) > at + ttl * SECOND
    ? DETAIL_MESSAGES[lang].followed.extended
    : null;
}

/** An entry that is applied has no stages left, so its line explains it if it looks pointless. */
function surpriseOf(view: Mirror, entry: EntryView, label: string, lang: Lang): string | null {
  const messages = DETAIL_MESSAGES[lang].followed;
  if (entry.action === "other") return label.startsWith("publish") ? messages.publish : null;
  if (entry.counts === undefined || entry.revision !== null) return null;
  const comparison = failedComparisonOf(view, entry);
  return [
    comparison && comparisonSentence(comparison, namingOf(view, lang).nameOf(comparison.client), lang),
    messages.unchanged,
  ]
    .filter(Boolean)
    .join(" ");
}
