/** Chooses the store's headline: an election or a stall, a fresh change, a lock, a coming expiry, or else the last change. */
import {
  etcdClientName,
  type EtcdView,
  isDown,
  isTerminal,
  type Micros,
  type ProcessId,
  SECOND,
} from "../../../engine/index.ts";
import { isAboutStore } from "../../../engine/narrator.ts";
import type { Language } from "../../i18n/language.ts";
import type { Mirror } from "../../playback/store/mirror.ts";
import { accountFor, confOf, everLed, livenessOf } from "../../playback/store/selectors.ts";
import { shorten } from "../../shared/shorten.ts";
import { electionNews, RESULT_SHOWN } from "../cluster/election-news.ts";
import { diskNews, stallNews } from "../cluster/stalls.ts";
import { noteText } from "../panels/note-text.ts";
import { STATUS_MESSAGES } from "../panels/status-messages.ts";
import { faultOf } from "./clients.ts";
import { expiringLeases, timeLeft, wholeSeconds } from "./leases.ts";
import { STORE_MESSAGES } from "./messages.ts";
import { queueNews } from "./queues.ts";

/** How long an expiry or the user's own change takes precedence over a coming expiry. */
const FRESH: Micros = 3 * SECOND;
const HINT_SHOWN: Micros = 20 * SECOND;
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
  const stall = stallNews(view, language);
  const trouble = diskNews(view, language) ?? refusedMember(view, etcd, language);
  if (trouble !== null) return trouble;
  if (stall !== null) return { title: headline.stalled, detail: stall };
  const change = latestNews(view, etcd, language);
  const failure = failedComparison(view, language, Math.max(change?.at ?? 0, election?.wonAt ?? 0));
  if (failure !== null) return failure;
  const isChangeNewer = change !== null && change.at > (election?.wonAt ?? 0);
  const queue = queueNews(etcd, language);
  if (election && view.at - election.wonAt < RESULT_SHOWN && !(isChangeNewer && change.isNotable))
    return { title: election.title, detail: queue?.title ?? election.detail };
  const isFresher = change?.isNotable === true && view.at - change.at < FRESH && change.at > (queue?.at ?? 0);
  if (queue !== null && !isFresher) return queue;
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
    language.seconds(wholeSeconds(left), 0).replace(" ", "\u00a0"),
  );
  return { title, detail: headline.willDelete(expiring.keys.length) };
}

/** etcd says only "unhealthy cluster". Its FAQ has the remedy: remove the dead member before adding its replacement. */
function refusedMember(view: Mirror, etcd: EtcdView, { lang, list }: Language): HeadlineText | null {
  const { headline } = STORE_MESSAGES[lang];
  const last = [...etcd.requests.values()].findLast(({ client }) => isTerminal(etcd, client));
  if (last?.method !== "Cluster/MemberAdd" || !last.error?.includes("unhealthy cluster")) return null;
  if (view.at - last.sentAt > HINT_SHOWN) return null;
  const down = confOf(view).voters.filter((id) => isDown(livenessOf(id)(view)));
  return {
    title: headline.addRefused,
    detail: down.length === 0 ? headline.unsettled : headline.removeFirst(list(down)),
  };
}

/** etcdctl prints only FAILURE. The explanation stays until the next request, or until there is later news. */
function failedComparison(view: Mirror, language: Language, newsAt: Micros): HeadlineText | null {
  const last = view.scenes.findLast(({ what }) => what.startsWith("call-"));
  if (last?.what !== "call-told-else" || last.at < newsAt || view.at - last.at > HINT_SHOWN) return null;
  const { title, body } = noteText(last, accountFor(view), language);
  return { title, detail: body };
}

function latestNews(view: Mirror, etcd: EtcdView, language: Language): News | null {
  const note = view.notes.findLast(isAboutStore);
  if (note === undefined) return null;
  const { what, at, process, figures } = note;
  const quoted = { ...figures, key: shorten(String(figures["key"]), QUOTED_MAX) };
  const { title, body } = noteText({ ...note, figures: quoted }, accountFor(view), language);
  const detail = body + (figures["revision"] === etcd.revision ? notifiedText(etcd, language) : "");
  return { title, detail, at, isNotable: what !== "keys-changed" || isTerminal(etcd, process) };
}

function notifiedText(etcd: EtcdView, { lang, list }: Language): string {
  const watches = [...etcd.watches.values()].filter(({ delivered }) => delivered.at(-1)?.revision === etcd.revision);
  const names = [...new Set(watches.map(({ client }) => etcdClientName(etcd, client)))];
  return names.length === 0 || names.length > WATCHERS_NAMED ? "" : STORE_MESSAGES[lang].headline.notified(list(names));
}

function nameOf(etcd: EtcdView, client: ProcessId | null, { lang }: Language): string {
  return client === null ? STORE_MESSAGES[lang].headline.unknownOwner : etcdClientName(etcd, client);
}
