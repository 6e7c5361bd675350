/** The headline's rules for a store without lock clients. `store-headline.ts` gives their order. */
import {
  etcdClientName,
  type EtcdView,
  inputOf,
  isDown,
  isTerminal,
  type Micros,
  type ProcessId,
  SECOND,
} from "../../../../engine/index.ts";
import { isAboutStore } from "../../../../engine/narrator.ts";
import type { Language } from "../../../i18n/language.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { shorten } from "../../../shared/shorten.ts";
import { accountFor, confOf, everLed, livenessOf } from "../../../shared/view/facts.ts";
import { RESULT_SHOWN } from "./election-news.ts";
import { stallNews } from "../waits/stalls.ts";
import { noteText } from "./note-text.ts";
import { STATUS_MESSAGES } from "./status-messages.ts";
import { faultOf, hasClientFaultSince } from "../store/clients.ts";
import { expiringLeases, timeLeft, wholeSeconds } from "../store/leases.ts";
import { currentStep } from "../stack/chain.ts";
import { requestOf } from "../stack/write-chain.ts";
import { queueNews } from "../stack/queues.ts";
import type { Facts, Headline } from "./rule.ts";
import { STORE_NEWS } from "./store-messages.ts";

/** How long an expiry or the user's own change takes precedence over a queue or a coming expiry. */
const FRESH: Micros = 3 * SECOND;
const HINT_SHOWN: Micros = 20 * SECOND;
const QUOTED_MAX = 24;
const REQUEST_QUOTED_MAX = 40;
const WATCHERS_NAMED = 3;

interface Change extends Headline {
  readonly at: Micros;
  /** It is the user's own, or more than a change of keys. */
  readonly isNotable: boolean;
}

export interface StoreFacts extends Facts {
  readonly etcd: EtcdView;
  /** The latest change of the store. */
  readonly change: Change | null;
}

export function storeFactsOf(facts: Facts): StoreFacts | null {
  const { view, language } = facts;
  if (view.lab !== null || view.etcd === null) return null;
  return { ...facts, etcd: view.etcd, change: latestChange(view, view.etcd, language) };
}

/** A violated invariant stays in the headline for the rest of the run, and the news moves below it. */
export function violation({ view, language }: Facts, rest: () => Headline): Headline | null {
  if (view.lab !== null || view.violation === null) return null;
  return { title: STATUS_MESSAGES[language.lang].violated, detail: rest().title };
}

export function startingCluster({ view, language }: Facts): Headline | null {
  const { starting, noLeaderDetail } = STORE_NEWS[language.lang];
  return view.lab === null && (view.etcd === null || !everLed(view))
    ? { title: starting, detail: noLeaderDetail }
    : null;
}

export function stalledTerminal({ view, language }: StoreFacts): Headline | null {
  const stall = stallNews(view, language);
  return stall === null ? null : { title: STORE_NEWS[language.lang].stalled, detail: stall };
}

/** The store has news of a write only once that has changed a key, and it never has news of a read. */
export function typedCommand({ view, etcd, language, chain }: StoreFacts): Headline | null {
  const messages = STORE_NEWS[language.lang];
  const request = chain && inputOf(chain.legs) !== undefined ? requestOf(view, chain.legs) : undefined;
  if (chain === null || request === undefined) return null;
  const step = currentStep(chain);
  if (chain.kind === "write" && chain.entry?.action !== "grant" && (step === undefined || step.name === "wakes"))
    return null;
  const who = etcdClientName(etcd, request.client);
  const what = shorten(request.label, REQUEST_QUOTED_MAX);
  const isLinearizable = chain.steps.some(({ name }) => name === "confirms");
  const detail = messages.ways[chain.kind === "write" ? "write" : isLinearizable ? "linearizable" : "local"];
  if (step?.state === "failed" && step.name === "asks") return { title: messages.lost(who, what), detail };
  if (step?.state === "failed") return { title: messages.inVain(who, what), detail: request.error ?? detail };
  return { title: (step === undefined ? messages.answered : messages.sends)(who, what, request.member), detail };
}

/** An election's result gives way to a notable change that follows it. */
export function newLeaderOfStore({ view, etcd, language, election, change }: StoreFacts): Headline | null {
  if (election?.wonAt == null || view.at - election.wonAt >= RESULT_SHOWN) return null;
  if (change?.isNotable === true && change.at > election.wonAt) return null;
  return { title: election.title, detail: queueNews(etcd, language)?.title ?? election.detail };
}

export function freshChange(facts: StoreFacts): Headline | null {
  const change = changeSinceElection(facts);
  if (change?.isNotable !== true || facts.view.at - change.at >= FRESH) return null;
  // In a paused run a change stays fresh, and would hide the effect of the fault that the user has just chosen.
  if (hasClientFaultSince(facts.view, change.at)) return null;
  return change.at > (queueNews(facts.etcd, facts.language)?.at ?? -1) ? change : null;
}

export const terminalQueue = ({ etcd, language }: StoreFacts): Headline | null => queueNews(etcd, language);

export function comingExpiry({ view, etcd, language }: StoreFacts): Headline | null {
  const messages = STORE_NEWS[language.lang];
  const [lease] = expiringLeases(view);
  if (lease === undefined) return null;
  const name = nameOf(etcd, lease.grantedTo, language);
  const left = timeLeft(lease, view.at) ?? 0;
  if (left === 0) return { title: messages.expiring(name), detail: messages.revoking };
  const fault = faultOf(view, lease.grantedTo);
  const expires = fault === null ? messages.expires : messages.faulty[fault];
  const time = language.seconds(wholeSeconds(left), 0).replace(" ", "\u00a0");
  return { title: expires(name, time), detail: messages.willDelete(lease.keys.length) };
}

/** The later of the last change and the last election, however long ago. */
export function lastEvent(facts: StoreFacts): Headline {
  const { idle, idleDetail } = STORE_NEWS[facts.language.lang];
  return changeSinceElection(facts) ?? facts.election ?? { title: idle(facts.etcd.revision), detail: idleDetail };
}

const changeSinceElection = ({ change, election }: StoreFacts): Change | null =>
  change !== null && change.at > (election?.wonAt ?? 0) ? change : null;

/** etcd says only "unhealthy cluster". Its FAQ has the remedy: remove the dead member before adding its replacement. */
export function refusedMember({ view, etcd, language: { lang, list } }: StoreFacts): Headline | null {
  const messages = STORE_NEWS[lang];
  const last = [...etcd.requests.values()].findLast(({ client }) => isTerminal(etcd, client));
  if (last?.method !== "Cluster/MemberAdd" || !last.error?.includes("unhealthy cluster")) return null;
  if (view.at - last.sentAt > HINT_SHOWN) return null;
  const down = confOf(view).voters.filter((id) => isDown(livenessOf(id)(view)));
  return {
    title: messages.addRefused,
    detail: down.length === 0 ? messages.unsettled : messages.removeFirst(list(down)),
  };
}

/** etcdctl prints only FAILURE. The explanation stays until the next request, or until there is later news. */
export function failedComparison({ view, language, change, election }: StoreFacts): Headline | null {
  const newsAt = Math.max(change?.at ?? 0, election?.wonAt ?? 0);
  const last = view.scenes.findLast(({ what }) => what.startsWith("call-"));
  if (last?.what !== "call-told-else" || last.at < newsAt || view.at - last.at > HINT_SHOWN) return null;
  const { title, body } = noteText(last, accountFor(view), language);
  return { title, detail: body };
}

function latestChange(view: Mirror, etcd: EtcdView, language: Language): Change | null {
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
  return names.length === 0 || names.length > WATCHERS_NAMED ? "" : STORE_NEWS[lang].notified(list(names));
}

function nameOf(etcd: EtcdView, client: ProcessId | null, { lang }: Language): string {
  return client === null ? STORE_NEWS[lang].unknownOwner : etcdClientName(etcd, client);
}
