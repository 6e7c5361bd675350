/** Chooses the store's headline: a missing leader, then a fresh change, then a coming expiry, then the last change. */
import {
  etcdClientName,
  type EtcdView,
  KEYS_SHOWN,
  type LeaseSpan,
  type Micros,
  type ProcessId,
  SECOND,
} from "../../../engine/index.ts";
import type { Language } from "../../i18n/language.ts";
import type { Mirror } from "../../playback/store/mirror.ts";
import { everLed, leaderId } from "../../playback/store/selectors.ts";
import { faultOf } from "./clients.ts";
import { expiringLeases, timeLeft, wholeSeconds } from "./leases.ts";
import { STORE_MESSAGES } from "./messages.ts";

/** How long an expiry or the user's own change takes precedence over a coming expiry. */
const FRESH: Micros = 3 * SECOND;
const QUOTED_MAX = 24;
const WATCHERS_NAMED = 3;

export interface HeadlineText {
  readonly title: string;
  readonly detail: string;
}

interface News extends HeadlineText {
  readonly at: Micros;
  readonly isNotable: boolean;
}

/** A violated invariant stays in the headline for the rest of the run, and the store's news moves below it. */
export function storeHeadline(view: Mirror, language: Language): HeadlineText {
  const news = storeNews(view, language);
  return view.violation === null ? news : { title: language.text("invariants.one-violated"), detail: news.title };
}

function storeNews(view: Mirror, language: Language): HeadlineText {
  const { headline } = STORE_MESSAGES[language.lang];
  const { etcd } = view;
  if (etcd === null || leaderId(view) === null)
    return { title: everLed(view) ? headline.noLeader : headline.starting, detail: headline.noLeaderDetail };
  const news = latestNews(view, etcd, language);
  const [expiring] = expiringLeases(view);
  if (expiring === undefined || (news?.isNotable === true && view.at - news.at < FRESH))
    return news ?? { title: headline.idle(etcd.revision), detail: headline.idleDetail };
  const name = nameOf(etcd, expiring.grantedTo, language);
  const left = timeLeft(expiring, view.at) ?? 0;
  if (left === 0) return { title: headline.expiring(name), detail: headline.revoking };
  const fault = faultOf(view, expiring.grantedTo);
  const title = (fault === null ? headline.expires : headline.faulty[fault])(
    name,
    language.seconds(wholeSeconds(left), 0),
  );
  return { title, detail: headline.willDelete(expiring.keys.length) };
}

function latestNews({ notes }: Mirror, etcd: EtcdView, language: Language): News | null {
  const { headline } = STORE_MESSAGES[language.lang];
  const change = lastChange(etcd, language);
  const at = notes.findLast(({ what }) => what === "etcd-compacted")?.at;
  if (at === undefined || etcd.compactRevision < 1 || (change !== null && change.at > at)) return change;
  return { title: headline.compacted(etcd.compactRevision), detail: headline.compactedDetail, at, isNotable: true };
}

function lastChange(etcd: EtcdView, language: Language): News | null {
  const { headline } = STORE_MESSAGES[language.lang];
  const { revision } = etcd;
  const keys = [...etcd.keys.values()].filter(({ changes }) => changes.at(-1)?.revision === revision);
  const [key] = keys;
  const change = key?.changes.at(-1);
  if (key === undefined || change === undefined) return null;
  const count = keys.length < KEYS_SHOWN ? headline.keys : headline.manyKeys;
  const what = keys.length === 1 ? shorten(key.id) : count(keys.length);
  const notified = notifiedText(etcd, language);
  const lease = etcd.leaseSpans.get(key.changes.at(-2)?.lease ?? "");
  if (change.type === "delete" && lease?.to === change.at) {
    const detail = headline.leaseDeleted(what, revision) + notified;
    return { title: endingText(etcd, lease, language), detail, at: change.at, isNotable: true };
  }
  const title = keys.every(({ changes }) => changes.at(-1)?.type === "delete")
    ? headline.deleted(what)
    : keys.length === 1
      ? headline.put(what, shorten(change.value) || headline.emptyValue)
      : headline.changed(what);
  const cause =
    change.client === null ? headline.idle(revision) : headline.by(etcdClientName(etcd, change.client), revision);
  return { title, detail: cause + notified, at: change.at, isNotable: change.client === etcd.console?.id };
}

function endingText(etcd: EtcdView, { ending, client }: LeaseSpan, language: Language): string {
  const { headline } = STORE_MESSAGES[language.lang];
  return (ending === "expired" ? headline.expired : headline.revoked)(nameOf(etcd, client, language));
}

function notifiedText(etcd: EtcdView, { lang, list }: Language): string {
  const watches = [...etcd.watches.values()].filter(({ delivered }) => delivered.at(-1)?.revision === etcd.revision);
  const names = [...new Set(watches.map(({ client }) => etcdClientName(etcd, client)))];
  return names.length === 0 || names.length > WATCHERS_NAMED ? "" : STORE_MESSAGES[lang].headline.notified(list(names));
}

function nameOf(etcd: EtcdView, client: ProcessId | null, { lang }: Language): string {
  return client === null ? STORE_MESSAGES[lang].unknownClient : etcdClientName(etcd, client);
}

function shorten(text: string): string {
  // A direction override in a key or value would reverse the rest of the sentence.
  const escaped = text.replaceAll(
    /\p{Bidi_Control}/gu,
    (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
  const characters = Array.from(escaped);
  return characters.length > QUOTED_MAX ? `${characters.slice(0, QUOTED_MAX - 1).join("")}…` : escaped;
}
