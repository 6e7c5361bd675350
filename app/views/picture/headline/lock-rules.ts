/** The headline's rules for a run with lock clients. `lock-order.ts` gives their order. */
import { clientName, isDown, type LabView, type Leg, type Micros, type ProcessId } from "../../../../engine/index.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import { entryOf } from "../systems/etcd/write-chain.ts";
import { RESULT_SHOWN } from "./election-news.ts";
import { majorityText, stallNews } from "../../stage/waits/stalls.ts";
import { lacksQuorum, namer } from "../../../shared/view/facts.ts";
import { lastActionAt } from "../../../shared/view/last-action.ts";
import { queueNews, setbackNews } from "../../stage/waits/setbacks.ts";
import { hasLock } from "../../stage/lock/card-model.ts";
import { LOCK_MESSAGES } from "../../stage/lock/messages.ts";
import { comparisonSentence, failedComparisonOf } from "../systems/etcd/comparison.ts";
import { type Chain, currentStep, isDeletion } from "../model/chain.ts";
import { holdersLease, isOldLease, pendingRevocation } from "../systems/etcd/revocation.ts";
import { legsOf } from "../model/hops.ts";
import { stateText } from "./lock-text.ts";
import type { Facts, Headline, Rule } from "./rule.ts";
import { catchingUp, hasStopped } from "./step-rules.ts";
import type { LockSummary } from "./summary.ts";

const MESSAGES = defineMessages({
  en: {
    stillHolds: (who: string) => ` ${who} still holds the lock.`,
    keyStays: (who: string) => ` ${who}’s key still blocks the lock.`,
    orphanStays: (who: string) => ` ${who}’s orphaned key blocks the lock.`,
    expired: (who: string, isOld: boolean) => `${who}’s ${isOld ? "old " : ""}lease has expired.`,
    mustWait: (who: string) => ` ${who} must wait for Raft.`,
    handover: (who: string, next: string) => `${who} unlocks, and ${next} is next.`,
    twoLeaders: (id: string) => `Two leaders, and only ${id} can commit.`,
    deposed: (id: string) => `${id} still thinks that it leads, but it reaches no majority.`,
    fails: (who: string) => `${who} tries to take the lock, and fails.`,
    blocks: (who: string) => `${who} has crashed, but the lock is assigned to it`,
    unnoticed: "The leader looks for expired leases every 0.5 s, and then revokes them through the log.",
    revoking: (who: string, index: number) =>
      `The leader proposed its revocation as entry ${index}. ${who}’s key stays until the leader hears that a majority has it.`,
  },
  zh: {
    stillHolds: (who) => `${who} 仍然持有锁。`,
    keyStays: (who) => `${who} 的键仍然占着锁。`,
    orphanStays: (who) => `${who} 遗留的键占着锁。`,
    expired: (who, isOld) => `${who} 的${isOld ? "旧" : ""}租约已到期。`,
    mustWait: (who) => `${who} 必须等待 Raft。`,
    handover: (who, next) => `${who} 解锁，下一个是 ${next}。`,
    twoLeaders: (id) => `两个领导者，只有 ${id} 能提交。`,
    deposed: (id) => `${id} 仍以为自己是领导者，但它连不上多数派。`,
    fails: (who) => `${who} 尝试拿锁，但失败了。`,
    blocks: (who) => `${who} 已宕机，但锁已分配给它`,
    unnoticed: "领导者每 0.5 秒检查一次到期的租约，再通过日志撤销它们。",
    revoking: (who, index) => `领导者已把撤销提议为条目 ${index}。领导者得知多数派已存下它之前，${who} 的键不会删除。`,
  },
});

export interface LockFacts extends Facts {
  readonly lab: LabView;
  readonly summary: LockSummary;
}

export function lockFactsOf(facts: Facts): LockFacts | null {
  const { view, summary } = facts;
  return view.lab === null || summary === null ? null : { ...facts, lab: view.lab, summary };
}

/**
 * The reason why a client has just given up takes the place of any other detail. The steps of its own cleanup would hide
 * that, so above them it is the title.
 */
export function setback(reasonOf?: Parameters<typeof setbackNews>[2]): Rule<LockFacts> {
  return ({ view, lab, language, chain }, rest) => {
    const news = setbackNews(view, language.lang, reasonOf);
    if (news === null) return null;
    const { client, sentence } = news;
    const isOwn = chain?.kind === "write" && chain.legs[0]?.from === client.id;
    const isCleanup = isOwn && (chain.legs[0]?.start ?? 0) >= (lab.setbackAt ?? 0) && !hasStopped(chain);
    return isCleanup
      ? { title: sentence, detail: "" }
      : { ...rest(), detail: sentence, isRunOn: false, isReason: isOwn && hasStopped(chain) };
  };
}

export function failedAttempt({ view, lab, language, chain }: LockFacts, rest: () => Headline): Headline | null {
  const comparison = failedComparisonOf(view, entryOf(view, chain));
  if (comparison === null) return null;
  const who = clientName(comparison.client);
  const detail = comparisonSentence(comparison, who, language.lang);
  const wanted =
    hasLock(lab) && lab.clients.some(({ id, standing }) => id === comparison.client && standing === "waiting");
  return wanted
    ? { title: MESSAGES[language.lang].fails(who), detail, topic: "lock", isReason: true }
    : { ...rest(), detail, isRunOn: false, isReason: true };
}

/** A leader that is cut off does not hear of its successor. */
export function twoLeaders({ view, language, chain }: LockFacts): Headline | null {
  if (chain !== null && chain.kind !== "election" && !hasStopped(chain)) return null;
  const messages = MESSAGES[language.lang];
  const { leader } = view.status;
  const deposed = [...view.members.values()].find((member) => member.role === "leader" && lacksQuorum(view, member));
  const name = namer(view, "title");
  return leader && deposed
    ? { title: messages.twoLeaders(name(leader)), detail: messages.deposed(name(deposed.id)) }
    : null;
}

export function catchingUpUnderLock(facts: LockFacts): Headline | null {
  const news = catchingUp(facts);
  return news && { ...news, title: news.title + holderRemark(facts, Infinity), event: news.title };
}

/** An election that is going on, or has just ended, and what has become of the lock meanwhile. */
export function electionUnderLock(facts: LockFacts): Headline | null {
  const { view, election } = facts;
  if (election === null || (election.wonAt !== null && !isResultNews(facts, election.wonAt))) return null;
  const stall = election.wonAt === null ? null : stallText(facts);
  const title = election.title + holderRemark(facts, election.wonAt ?? view.at);
  return { title, detail: stall ?? election.detail, event: election.title };
}

/** Whether a leg belongs to an event that has steps of its own. A lease's grant, a renewal and a poll have none. */
function beginsSteps({ kind, cause }: Leg): boolean {
  if (cause?.is === "write") return cause.action !== "grant" && !cause.isRenewal && !cause.isRejoin;
  if (cause?.is === "command") return cause.headsFor !== undefined;
  return kind === "apply" || cause?.is === "catch-up" || cause?.is === "expiry";
}

/**
 * What happened to the servers at this time is news until the user acts, the lock changes hands, a client gives up, or
 * another event has had its steps. None of these can be undone, so the news never returns.
 *
 * @param client the one whose key it concerns. The news also ends when that asks for the lock again.
 */
export function isStillNews({ view, lab }: LockFacts, at: Micros, client?: ProcessId | null): boolean {
  const askedAt = lab.clients.find(({ id }) => id === client)?.askedAt;
  const changedAt = lab.held.map(({ from, to }) => to ?? from);
  const told = legsOf(view).findLast(beginsSteps);
  // An earlier request keeps its steps for as long as it travels.
  const travels = legsOf(view).filter(({ chain, kind, stop }) => chain === told?.chain && kind === "forward" && !stop);
  const toldAt = Math.max(told?.start ?? 0, ...travels.map(({ end }) => end ?? 0));
  // Only a member of a Raft cluster leaves a note when it restarts.
  const repairedAt = Array.from(view.spans.values(), ({ kind, to }) => (kind === "down" ? (to ?? 0) : 0));
  return Math.max(lastActionAt(view), ...repairedAt, lab.setbackAt ?? 0, askedAt ?? 0, toldAt, ...changedAt) <= at;
}

/** Whether these are the steps of an election, or of a write that an election has cost. */
export const isOfElection = (chain: Chain | null): boolean =>
  chain?.kind === "election" || chain?.entry?.stage === "lost";

/** An election's result also gives way to the steps of any other event. */
export function isResultNews(facts: LockFacts, wonAt: Micros): boolean {
  const { view, chain } = facts;
  if (chain?.kind === "election") return true;
  return (chain === null || isOfElection(chain)) && view.at - wonAt < RESULT_SHOWN && isStillNews(facts, wonAt);
}

/** Empty unless the lock has had one holder since that time. */
export function holderRemark({ view, lab, language, summary }: LockFacts, since: Micros): string {
  const messages = MESSAGES[language.lang];
  const { hold, holder } = holdOf(lab);
  if (hold === undefined || holder === undefined || hold.from > since) return "";
  // A failover can make a wrong belief true, and that client has not held the lock all along.
  const wasWrong = [...view.spans.values()].some(
    ({ kind, process, to }) => kind === "stale-holder" && process === holder.id && to !== null && to >= hold.from,
  );
  if (wasWrong) return "";
  const who = clientName(holder.id);
  if (summary.verdict.is === "abandoned") return messages.orphanStays(who);
  return (holder.believes ? messages.stillHolds : messages.keyStays)(who);
}

export function expiredHolder({ view, lab, language, summary }: LockFacts): Headline | null {
  const messages = MESSAGES[language.lang];
  const { holder } = holdOf(lab);
  const lease = holdersLease(view);
  const hasExpired = lease?.state === "expiring" || (lease?.expiresAt ?? Infinity) <= view.at;
  if (holder === undefined || !hasExpired) return null;
  const who = clientName(holder.id);
  const event = messages.expired(who, isOldLease(view, lease));
  const [next] = summary.waiters;
  const entry = pendingRevocation(view);
  // Between the commit and the deletion, the leader has long noticed.
  const unproposed = lease?.state === "expiring" ? "" : messages.unnoticed;
  return {
    title: event + (next === undefined ? "" : messages.mustWait(clientName(next))),
    detail: entry === undefined ? unproposed : messages.revoking(who, entry.index),
    event,
  };
}

/** While its steps are shown, a handover has one title in place of the three states that it passes through. */
export function handover({ lab, language, chain }: LockFacts, rest: () => Headline): Headline | null {
  const first = chain?.legs[0];
  if (!chain || !first || chain.kind !== "write" || !isDeletion(chain.legs)) return null;
  const hold = lab.held.findLast(({ client }) => client === first.from);
  const wasHolder = hold !== undefined && hold.from <= first.start && (hold.to ?? Infinity) >= first.start;
  const isGoing = (currentStep(chain)?.state ?? "now") === "now";
  const next = lab.queue.find(({ client }) => client !== first.from)?.client;
  const isUnaware = lab.clients.some(({ id, believes, liveness }) => id === next && !believes && !isDown(liveness));
  const isOrphan = lab.queue.find(({ client }) => client === next)?.remark === "orphaned";
  const hasLetGo = lab.clients.every(({ id, believes }) => id !== first.from || !believes);
  if (!wasHolder || !hasLetGo || !isGoing || !next || !isUnaware || isOrphan) return null;
  const title = MESSAGES[language.lang].handover(clientName(first.from), clientName(next));
  return { title, detail: rest().detail, topic: "lock" };
}

export function lockState(facts: LockFacts): Headline {
  const { language, summary, lab } = facts;
  const [usual, detail] = stateText(language, summary);
  const { verdict } = summary;
  const { hold } = holdOf(lab);
  // A waiter that has crashed never learns that its turn has come.
  const neverHadIt = lab.believed.every(({ client, to }) => client !== hold?.client || (to ?? Infinity) <= hold.from);
  const title =
    verdict.is === "dead" && hold && neverHadIt ? MESSAGES[language.lang].blocks(clientName(verdict.id)) : usual;
  const stall = stallText(facts);
  const isRunOn = stall === null && summary.verdict.is === "holder" && summary.waiters.length > 0;
  return { title, detail: stall ?? detail, topic: "lock", isRunOn, event: null };
}

function holdOf(lab: LabView) {
  const hold = hasLock(lab) ? lab.held.findLast(({ to }) => to === null) : undefined;
  return { hold, holder: lab.clients.find(({ id }) => id === hold?.client) };
}

function stallText({ view, language }: Facts): string | null {
  if (view.etcd === null) return queueNews(view, language.lang);
  const sentences = [majorityText(view, language).trim(), stallNews(view, language), queueNews(view, language.lang)];
  return sentences.filter(Boolean).join(LOCK_MESSAGES[language.lang].space) || null;
}
