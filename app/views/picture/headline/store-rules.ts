/** The headline's rules for a store without lock clients. `store-headline.ts` gives their order. */
import {
  type EtcdView,
  inputOf,
  isDown,
  isTerminal,
  type Micros,
  SECOND,
  STEADY_WRITER,
} from "../../../../engine/index.ts";
import { isAboutStore } from "../../../../engine/api/narrator.ts";
import { accountFor, confOf, everLed, livenessOf, namer } from "../../../shared/view/facts.ts";
import { lastActionAt } from "../../../shared/view/last-action.ts";
import { RESULT_SHOWN } from "./election-news.ts";
import { stallNews } from "../../stage/waits/stalls.ts";
import { noteText } from "./note-text.ts";
import { STATUS_MESSAGES } from "./status-messages.ts";
import { faultOf } from "../../stage/store/clients.ts";
import { expiringLeases, timeLeft, wholeSeconds } from "../../stage/store/leases.ts";
import { hasCommandAfter } from "../systems/etcd/chains.ts";
import { queueNews } from "../systems/etcd/queues.ts";
import type { Facts, Headline } from "./rule.ts";
import { type Change, changeOf, commandNews, ownerName } from "./store-change.ts";
import { STORE_NEWS } from "./store-messages.ts";

/** How long an expiry or the user's own change takes precedence over a queue or a coming expiry. */
const FRESH: Micros = 3 * SECOND;
const HINT_SHOWN: Micros = 20 * SECOND;

export interface StoreFacts extends Facts {
  readonly etcd: EtcdView;
  /** The latest change of the store, or a command that has followed it. */
  readonly change: Change | null;
}

export function storeFactsOf(facts: Facts): StoreFacts | null {
  const { view, language } = facts;
  if (view.lab !== null || view.etcd === null) return null;
  const note = view.notes.findLast((one) => isAboutStore(one) && one.process !== STEADY_WRITER);
  const change = note === undefined ? null : changeOf(note, view, view.etcd, language);
  const command = commandNews(view.etcd, language);
  return { ...facts, etcd: view.etcd, change: command !== null && command.at >= (change?.at ?? 0) ? command : change };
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

export function stalledTerminal({ view, language, chain }: StoreFacts): Headline | null {
  if (chain !== null && inputOf(chain.legs) === undefined) return null;
  const stall = stallNews(view, language);
  return stall === null ? null : { title: STORE_NEWS[language.lang].stalled, detail: stall };
}

/** An election's result gives way to the user's next action, and to a notable change that follows it. */
export function newLeaderOfStore({ view, etcd, language, election, change }: StoreFacts): Headline | null {
  if (election?.wonAt == null || view.at - election.wonAt >= RESULT_SHOWN) return null;
  if (lastActionAt(view) > election.wonAt) return null;
  if (change?.isNotable === true && change.at > election.wonAt) return null;
  return { title: election.title, detail: queueNews(etcd, language)?.title ?? election.detail };
}

export function freshChange(facts: StoreFacts): Headline | null {
  const change = changeSinceElection(facts);
  if (change?.isNotable !== true || facts.view.at - change.at >= FRESH) return null;
  // In a paused run a change stays fresh, and would hide the effect of the fault that the user has just chosen.
  if (lastActionAt(facts.view) >= change.at) return null;
  return change.at > (queueNews(facts.etcd, facts.language)?.at ?? -1) ? change : null;
}

export const terminalQueue = ({ etcd, language }: StoreFacts): Headline | null => queueNews(etcd, language);

export function comingExpiry({ view, language }: StoreFacts): Headline | null {
  const messages = STORE_NEWS[language.lang];
  const [lease] = expiringLeases(view);
  if (lease === undefined) return null;
  const name = ownerName(view, lease.grantedTo, language);
  const left = timeLeft(lease, view.at) ?? 0;
  if (left === 0) return { title: messages.expiring(name), detail: messages.revoking };
  const fault = faultOf(view, lease.grantedTo);
  const isReplaced = [...(view.etcd?.leases.values() ?? [])].some(
    ({ grantedTo, grantedAt, state }) =>
      grantedTo === lease.grantedTo && grantedAt > lease.grantedAt && state === "alive",
  );
  const usual = isReplaced && lease.grantedTo !== null ? messages.earlierExpires : messages.expires;
  const expires = fault === null ? usual : messages.faulty[fault];
  const time = language.seconds(wholeSeconds(left), 0).replace(" ", "\u00a0");
  return { title: expires(name, time), detail: messages.willDelete(lease.keys.length) };
}

/** The later of the last change and the last election, however long ago, unless the user has done something since. */
export function lastEvent(facts: StoreFacts): Headline | null {
  const { view, election } = facts;
  const change = changeSinceElection(facts);
  const isOld = lastActionAt(view) > (change?.at ?? election?.wonAt ?? 0);
  return isOld ? null : (change ?? election);
}

const changeSinceElection = ({ change, election }: StoreFacts): Change | null =>
  change !== null && change.at > (election?.wonAt ?? 0) ? change : null;

/** etcd says only "unhealthy cluster". Its FAQ has the remedy: remove the dead member before adding its replacement. */
export function refusedMember({ view, etcd, language: { lang, list } }: StoreFacts): Headline | null {
  const messages = STORE_NEWS[lang];
  const last = [...etcd.requests.values()].findLast(({ client }) => isTerminal(etcd, client));
  if (last?.method !== "Cluster/MemberAdd" || !last.error?.includes("unhealthy cluster")) return null;
  if (view.at - last.sentAt > HINT_SHOWN || hasCommandAfter(etcd, last.sentAt)) return null;
  const down = confOf(view).voters.filter((id) => isDown(livenessOf(id)(view)));
  return {
    title: messages.addRefused,
    detail: down.length === 0 ? messages.unsettled : messages.removeFirst(list(down.map(namer(view, "title")))),
  };
}

/** etcdctl prints only FAILURE. The explanation stays until the next request, or until there is later news. */
export function failedComparison({ view, language, change, election }: StoreFacts): Headline | null {
  const newsAt = Math.max(change?.at ?? 0, election?.wonAt ?? 0, lastActionAt(view));
  const last = view.scenes.findLast(({ what }) => what.startsWith("call-"));
  if (last?.what !== "call-told-else" || last.at < newsAt || view.at - last.at > HINT_SHOWN) return null;
  const { title, body } = noteText(last, accountFor(view), language);
  return { title, detail: body };
}
