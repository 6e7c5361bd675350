/** The headline of the client, key, lease or entry that the user follows. */
import {
  clientName,
  ENTRY_STAGES,
  type EntryView,
  type EtcdView,
  SECOND,
  watchCovers,
} from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { Language } from "../../../../i18n/language.ts";
import { cellAt } from "../../../../shared/view/entries.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { logRows } from "../../../stage/log/rows.ts";
import type { StepState } from "../../../stage/stack/chain.ts";
import { comparisonSentence, failedComparisonOf } from "../../../stage/stack/comparison.ts";
import { entryText, isApplied, keyName } from "../../../stage/stack/entry-text.ts";
import { leaseModel, leaseText } from "../../../stage/stack/key-model.ts";
import { latestLeader } from "../../../stage/stack/member-store.ts";
import { stageLabels } from "../../../stage/stack/log-model.ts";
import { STACK_MESSAGES } from "../../../stage/stack/messages.ts";
import { namingOf } from "../../../stage/stack/naming.ts";
import { doingText } from "../../../stage/stack/next-request.ts";
import { ownWords } from "../../../stage/stack/picture/entry-words.ts";
import type { StackModel } from "../../../stage/stack/stack-model.ts";
import { replicationOf } from "../log-facts.ts";
import { LIVE_MESSAGES } from "./messages.ts";

export interface FollowedText {
  readonly title: string;
  readonly detail: string;
  /** An entry's stages take the place of the detail. */
  readonly stages?: readonly { readonly state: StepState; readonly text: string }[];
  readonly entry?: EntryView;
}

/** Null if nothing is followed, or if the view no longer has it. */
export function followedText(view: Mirror, etcd: EtcdView, model: StackModel, language: Language): FollowedText | null {
  const { kind, id = "" } = model.followed ?? {};
  const { lang } = language;
  const messages = LIVE_MESSAGES[lang].followed;
  const entry = kind === "entry" ? etcd.entries.get(id) : undefined;
  if (entry !== undefined) return aboutEntry(view, entry, language);
  if (kind === "key") return aboutKey(view, etcd, model, id, language);
  const client = kind === "client" ? model.cards.find((card) => card.id === id) : undefined;
  if (client !== undefined) {
    const [belief, truth] = client.card.text;
    const detail = [doingText(client.doing, language.lang), client.where, truth].filter(Boolean).join(" · ");
    return { title: messages.client(clientName(client.id), belief), detail };
  }
  const lease = kind === "lease" ? etcd.leases.get(id) : undefined;
  if (lease === undefined) return null;
  const { aLease, leaseOf } = STACK_MESSAGES[lang];
  const stored = leaseModel(id, model.store.etcd.leases.get(id), latestLeader(view) !== null);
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
  const messages = LIVE_MESSAGES[lang].followed;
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
  const place = [key.value ?? key.rank, stack.revision(key.revision)].filter(Boolean).join(", ");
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
  const title = LIVE_MESSAGES[lang].followed.entry(index, what);
  if (stage === "lost") return { title, detail: STACK_MESSAGES[lang].lost, entry };
  const surprise = isApplied(entry) ? surpriseOf(view, entry, cell?.label ?? "", lang) : null;
  if (surprise !== null) return { title, detail: surprise, entry };
  const { copies, voters } = replicationOf(view, logRows(view, language, index), entry);
  const labels = stageLabels(entry, copies, voters, lang);
  const reached = ENTRY_STAGES.indexOf(stage);
  const stages = ENTRY_STAGES.map((one, i) => ({
    state: i < reached ? ("done" as const) : i === reached ? ("now" as const) : ("to-come" as const),
    text: labels[one],
  }));
  return { title, detail: "", stages, entry };
}

/** Null unless the lease has more than its TTL left. */
function extensionOf({ etcd, at }: Mirror, id: string | null | undefined, lang: Lang): string | null {
  const { by, expiresAt, ttl = 0 } = etcd?.leases.get(id ?? "") ?? {};
  return by === "leader-change" && (expiresAt ?? 0) > at + ttl * SECOND ? LIVE_MESSAGES[lang].followed.extended : null;
}

/** An entry that is applied has no stages left, so its line explains it if it looks pointless. */
function surpriseOf(view: Mirror, entry: EntryView, label: string, lang: Lang): string | null {
  const messages = LIVE_MESSAGES[lang].followed;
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
