/** What the etcd and lock sandboxes announce while their cluster has no working leader, or has just elected one. */
import { type Micros, SECOND } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { clusterOf, everLed, livenessOf, namer } from "../../../shared/view/facts.ts";
import { hasChangedLeader } from "../systems/raft/choose-chain.ts";
import { splitVoteOf } from "../systems/raft/split-vote.ts";
import type { Chain } from "../model/chain.ts";
import { isHandover } from "../systems/raft/chains.ts";
import { causeOf } from "../systems/raft/election-cause.ts";
import { headline } from "./cluster-status.ts";
import { diskNews } from "../../stage/waits/stalls.ts";

const MESSAGES = defineMessages({
  en: {
    noLeader: "The cluster has no leader.",
    election: (id: string) => `${id} starts an election.`,
    handover: (leader: string, id: string) => `${leader} hands over to ${id}, so no timer has to run out.`,
    handoverStalls: "No write can commit until the handover is over.",
    elections: "Several members start elections.",
    split: (needed: number) => `A split vote: no candidate has ${needed} votes.`,
    paused: (id: string) => `The leader, ${id}, is paused.`,
    /** For a store without leases. A Kubernetes Lease is timed by its clients, whatever happens to etcd. */
    withoutLeases: {
      waiting: "No write can commit until a quorum elects a leader.",
      stuck: "Nothing commits without a majority, so no key is put or deleted.",
      restarted: "The new leader has every committed key.",
      restartedOnly: "",
    },
    waiting: "No write can commit and no lease can expire until a quorum elects a leader.",
    noQuorum: "The cluster has no quorum.",
    alone: (id: string) => `${id} has lost its quorum.`,
    stuck: "Nothing commits without a majority, so no key is put or deleted, even if its lease runs out.",
    elected: (id: string, term: number) => `${id} is elected for term ${term}.`,
    restarted: "The new leader has every committed key, and restarts the leases’ timers.",
    restartedOnly: "The new leader restarts the leases’ timers.",
  },
  zh: {
    noLeader: "集群没有领导者。",
    election: (id) => `${id} 发起选举。`,
    handover: (leader, id) => `${leader} 把领导权移交给 ${id}，不必等计时器到期。`,
    handoverStalls: "移交完成之前，写入无法提交。",
    elections: "多个成员同时发起选举。",
    split: (needed) => `选票分散：没有候选者得到 ${needed} 票。`,
    paused: (id) => `领导者 ${id} 已停顿。`,
    withoutLeases: {
      waiting: "在多数派选出领导者之前，写入无法提交。",
      stuck: "没有多数派就无法提交，所以不会写入或删除任何键。",
      restarted: "新领导者拥有所有已提交的键。",
      restartedOnly: "",
    },
    waiting: "在多数派选出领导者之前，写入无法提交，租约也不会到期。",
    noQuorum: "集群失去了多数派。",
    alone: (id) => `${id} 失去了多数派。`,
    stuck: "没有多数派就无法提交，所以即使租约到期，也不会写入或删除任何键。",
    elected: (id, term) => `${id} 当选任期 ${term} 的领导者。`,
    restarted: "新领导者拥有所有已提交的键，并让各个租约重新计时。",
    restartedOnly: "新领导者让各个租约重新计时。",
  },
});

/** For this long, an election's result takes precedence over routine news. */
export const RESULT_SHOWN: Micros = 4 * SECOND;

export interface ElectionNews {
  readonly title: string;
  readonly detail: string;
  /** When the leader was elected. Null while there is none with a quorum. */
  readonly wonAt: Micros | null;
}

/** The steps of a handover, or of a campaign while another member still leads. */
function challengeNews(view: Mirror, language: Language, chain: Chain | null): ElectionNews | null {
  const candidate = chain?.kind === "election" ? chain.legs[0]?.from : undefined;
  if (chain === null || candidate === undefined || candidate === view.status.leader) return null;
  const { handover, handoverStalls, election } = MESSAGES[language.lang];
  const name = namer(view, "title");
  const leader = isHandover(chain.legs) ? causeOf(chain, view)?.leader : null;
  if (leader) return { title: handover(name(leader), name(candidate)), detail: handoverStalls, wonAt: null };
  const isOpen = view.candidacies.some((one) => one.candidate === candidate && one.outcome === "open");
  if (view.status.leader === null || !isOpen) return null;
  return { title: election(name(candidate)), detail: diskNews(view, language)?.detail ?? "", wonAt: null };
}

/** Null on other systems than etcd, and until the first leader is gone. */
export function electionNews(view: Mirror, language: Language, chain: Chain | null = null): ElectionNews | null {
  if (view.etcd === null || !everLed(view)) return null;
  const all = MESSAGES[language.lang];
  const messages = view.etcd.leases.size === 0 ? { ...all, ...all.withoutLeases } : all;
  const { status } = headline(clusterOf(view));
  const name = namer(view, "title");
  const challenge = challengeNews(view, language, chain);
  if (challenge !== null) return challenge;
  if (status.is === "leads") {
    const wins = view.candidacies.filter(({ outcome, pre }) => outcome === "won" && !pre);
    const wonAt = wins.findLast(({ term }) => term === status.term)?.to ?? null;
    if (!hasChangedLeader(view) || wonAt === null) return null;
    const detail = view.violation === null ? messages.restarted : messages.restartedOnly;
    return { title: messages.elected(name(status.leader), status.term), detail, wonAt };
  }
  const { stuck } = messages;
  const isStranded = status.is === "leaderPaused" && !view.status.hasQuorum;
  if (status.is.startsWith("majority") || isStranded) return { title: messages.noQuorum, detail: stuck, wonAt: null };
  const open = view.candidacies.filter(
    ({ outcome, candidate }) => outcome === "open" && livenessOf(candidate)(view) === "running",
  );
  const [first] = open;
  // Without a quorum, a campaign is in vain, and has no steps.
  if (first !== undefined && !view.status.hasQuorum) return { title: messages.noQuorum, detail: stuck, wonAt: null };
  const detail = diskNews(view, language)?.detail ?? messages.waiting;
  const split = splitVoteOf(view);
  if (split?.isOver === false) return { title: messages.split(split.needed), detail, wonAt: null };
  // A member that was cut off may have campaigned all along. The steps then still wait for a timer.
  const awaitsTimer = chain?.kind === "election" && chain.legs.length === 0;
  if (first !== undefined && !awaitsTimer)
    return {
      title: open.length > 1 ? messages.elections : messages.election(name(first.candidate)),
      detail,
      wonAt: null,
    };
  if (status.is === "alone") return { title: messages.alone(name(status.leader)), detail: stuck, wonAt: null };
  return {
    title: status.is === "leaderPaused" ? messages.paused(name(status.leader)) : messages.noLeader,
    detail,
    wonAt: null,
  };
}
