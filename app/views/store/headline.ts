/** Chooses the store's headline: an election, then a fresh change, then a coming expiry, then the last change. */
import { etcdClientName, type EtcdView, type Micros, type ProcessId, SECOND } from "../../../engine/index.ts";
import { isAboutStore } from "../../../engine/narrator.ts";
import type { Language } from "../../i18n/language.ts";
import type { Mirror } from "../../playback/store/mirror.ts";
import { accountFor, everLed } from "../../playback/store/selectors.ts";
import { shorten } from "../../shared/shorten.ts";
import { electionNews, RESULT_SHOWN } from "../cluster/election-news.ts";
import { noteText } from "../panels/note-text.ts";
import { STATUS_MESSAGES } from "../panels/status-messages.ts";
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
  return view.violation === null ? news : { title: STATUS_MESSAGES[language.lang].violated, detail: news.title };
}

function storeNews(view: Mirror, language: Language): HeadlineText {
  const { headline } = STORE_MESSAGES[language.lang];
  const { etcd } = view;
  if (etcd === null || !everLed(view)) return { title: headline.starting, detail: headline.noLeaderDetail };
  const election = electionNews(view, language);
  if (election?.wonAt === null) return election;
  const change = latestNews(view, etcd, language);
  const isChangeNewer = change !== null && change.at > (election?.wonAt ?? 0);
  if (election && view.at - election.wonAt < RESULT_SHOWN && !(isChangeNewer && change.isNotable)) return election;
  const news = isChangeNewer ? change : null;
  const [expiring] = expiringLeases(view);
  if (expiring === undefined || (news?.isNotable === true && view.at - news.at < FRESH))
    return news ?? election ?? { title: headline.idle(etcd.revision), detail: headline.idleDetail };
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

function latestNews(view: Mirror, etcd: EtcdView, language: Language): News | null {
  const note = view.notes.findLast(isAboutStore);
  if (note === undefined) return null;
  const { what, at, process, figures } = note;
  const quoted = { ...figures, key: shorten(String(figures["key"]), QUOTED_MAX) };
  const { title, body } = noteText({ ...note, figures: quoted }, accountFor(view), language);
  const detail = body + (figures["revision"] === etcd.revision ? notifiedText(etcd, language) : "");
  return { title, detail, at, isNotable: what !== "keys-changed" || process === etcd.console?.id };
}

function notifiedText(etcd: EtcdView, { lang, list }: Language): string {
  const watches = [...etcd.watches.values()].filter(({ delivered }) => delivered.at(-1)?.revision === etcd.revision);
  const names = [...new Set(watches.map(({ client }) => etcdClientName(etcd, client)))];
  return names.length === 0 || names.length > WATCHERS_NAMED ? "" : STORE_MESSAGES[lang].headline.notified(list(names));
}

function nameOf(etcd: EtcdView, client: ProcessId | null, { lang }: Language): string {
  return client === null ? STORE_MESSAGES[lang].unknownClient : etcdClientName(etcd, client);
}
