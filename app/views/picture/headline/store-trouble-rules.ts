/** The headline's rules for the faults and the rare events of a store without lock clients. */
import { inputOf, isTerminal, type Micros, nameOf, type Note, SECOND } from "../../../../engine/index.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import { accountFor, confOf, leaderId } from "../../../shared/view/facts.ts";
import { lastAction, lastActionAt } from "../../../shared/view/last-action.ts";
import { hasCommandAfter } from "../systems/etcd/chains.ts";
import { isHandover } from "../systems/raft/chains.ts";
import { causeOf } from "../systems/raft/election-cause.ts";
import { noteText } from "./note-text.ts";
import type { Headline } from "./rule.ts";
import { comingExpiry, type StoreFacts } from "./store-rules.ts";
import { aftermath, freshAftermath, riskText, standingFault } from "./trouble-rules.ts";
import { costText, faultsText, incidentOf, inOneLine, recoveredAt } from "./trouble.ts";

const MESSAGES = defineMessages({
  en: {
    timedOut: (who: string) => `${who}’s write timed out, but took effect.`,
    failed: (who: string) => `${who}’s write failed, but took effect.`,
    committed: "The client got an error, but the entry was in a log, and was committed all the same.",
    healthy: (id: string) => `${id} leads, and no member has a fault.`,
    tolerates: (count: number) =>
      count === 0
        ? "The loss of any voter stops all writes."
        : `The cluster can lose ${count === 1 ? "one voter" : `${count} voters`} and keep its quorum.`,
  },
  zh: {
    timedOut: (who) => `${who} 的写入超时了，但已经生效。`,
    failed: (who) => `${who} 的写入报错了，但已经生效。`,
    committed: "客户端收到了错误，但条目已在日志中，最终仍被提交。",
    healthy: (id) => `${id} 是领导者，所有成员都没有故障。`,
    tolerates: (count) =>
      count === 0 ? "失去任何一个投票成员，所有写入都会停止。" : `集群失去 ${count} 个投票成员后仍有多数派。`,
  },
});

const EVENT_SHOWN: Micros = 8 * SECOND;

/** While no member leads, the faults come before their consequence, and the cost so far stands under them. */
export function leaderless({ view, language, election }: StoreFacts): Headline | null {
  if (election?.wonAt !== null) return null;
  const title = inOneLine([faultsText(view, language), election.title], language);
  return { title, detail: costText(view, language) ?? election.detail };
}

/** Where step 1 names no fault, as when several have cost the quorum, the title lists them. */
export function unexplainedElection(facts: StoreFacts): Headline | null {
  const { chain, view } = facts;
  if (chain?.kind !== "election" || isHandover(chain.legs)) return null;
  const [first] = causeOf(chain, view)?.obstacles ?? [];
  return first === undefined || (first.kind === "lost-quorum" && first.because === undefined)
    ? leaderless(facts)
    : null;
}

/** It stays until the next command or fault. */
export function lateWrite({ view, etcd, language: { lang } }: StoreFacts): Headline | null {
  const write = [...view.cost.writes.values()].findLast(({ client }) => isTerminal(etcd, client));
  if (write?.fate !== "failed-but-applied" || hasCommandAfter(etcd, write.askedAt)) return null;
  if (lastAction(view)?.means === "harm" && lastActionAt(view) > write.at) return null;
  const { timedOut, failed, committed } = MESSAGES[lang];
  const say = /deadline|timed out/.test(write.error ?? "") ? timedOut : failed;
  return { title: say(nameOf(view, write.client)), detail: committed };
}

/** The steps of such a write would otherwise stand under the title of a plain success. */
export function lateWriteInSteps(facts: StoreFacts): Headline | null {
  return facts.chain !== null && inputOf(facts.chain.legs) !== undefined ? lateWrite(facts) : null;
}

const isRare = ({ what }: Note): boolean =>
  what === "conf-switched" || what === "snapshot-installed" || what === "etcd-watch-compacted";

/** A change of membership, a snapshot, or a watch that compaction has cancelled. */
export function rareEvent(facts: StoreFacts): Headline | null {
  const { view, etcd, language, election } = facts;
  const note = view.notes.findLast(isRare);
  if (note === undefined || view.at - note.at >= EVENT_SHOWN || hasCommandAfter(etcd, note.at)) return null;
  if (Math.max(lastActionAt(view), election?.wonAt ?? 0) > note.at) return null;
  const { title, body } = noteText(note, accountFor(view), language);
  return { title, detail: riskText(facts) || body };
}

/** The user's own change since the recovery is the later news. */
export function freshOutcome(facts: StoreFacts): Headline | null {
  const incident = incidentOf(facts.view);
  const { change } = facts;
  return incident && change?.isOwn && change.at > (recoveredAt(incident) ?? 0) ? null : freshAftermath(facts);
}

/** If the user's last fault was a client's, its lease says what comes of that. */
export function memberFault(facts: StoreFacts): Headline | null {
  const { process = null } = lastAction(facts.view) ?? {};
  const isOfClient = process !== null && !facts.view.members.has(process);
  return isOfClient && comingExpiry(facts) !== null ? null : standingFault(facts);
}

/** An incident that is over stays until the user does something else, however much routine follows it. */
export function pastIncident(facts: StoreFacts): Headline | null {
  const { view, etcd } = facts;
  const end = incidentOf(view)?.to ?? null;
  return end === null || hasCommandAfter(etcd, end) ? null : aftermath(facts);
}

export function healthyCluster({ view, language: { lang } }: StoreFacts): Headline {
  const { healthy, tolerates } = MESSAGES[lang];
  const leader = leaderId(view);
  return {
    title: healthy(leader ? nameOf(view, leader, "title") : ""),
    detail: tolerates(Math.ceil(confOf(view).voters.length / 2) - 1),
  };
}
