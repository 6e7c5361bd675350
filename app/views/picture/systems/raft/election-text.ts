/** Words an election's steps. A step that has not happened names no winner. */
import type { Language } from "../../../../i18n/language.ts";
import { defineMessages } from "../../../../i18n/messages.ts";
import { namer } from "../../../../shared/view/facts.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { type Chain, type ChainStep, ofKind } from "../../model/chain.ts";
import { causeOf, causeText } from "./election-cause.ts";
import { rivalsIn } from "./split-vote.ts";

export const ELECTION_MESSAGES = defineMessages({
  en: {
    noLeader: "no leader has a quorum",
    silence: (id: string) => `${id} hears no leader`,
    asked: (id: string) => `${id} is told to time out`,
    timer: (id: string | null) => `${id === null ? "a" : `${id}’s`} timer runs out`,
    timerFailed: (id: string) => `${id}’s pre-vote finds no majority`,
    campaigns: (id: string | null) => `${id ?? "a candidate"} asks for votes`,
    timers: (count: number) => `${count} timers run out`,
    rivals: (names: string) => `${names} ask for votes`,
    votes: "a majority votes",
    votesNow: "waiting for votes",
    votesFailed: "no majority: they will try again",
    leadsNow: (id: string | null) => `${id ?? "it"} leads, and sends a no-op`,
    leads: (id: string | null) => `${id ?? "it"} leads, and commits a no-op`,
  },
  zh: {
    noLeader: "没有领导者拥有多数派",
    silence: (id) => `${id} 收不到领导者的消息`,
    asked: (id) => `${id} 被要求立即超时`,
    timer: (id) => (id === null ? "某个计时器到期" : `${id} 的计时器到期`),
    timerFailed: (id) => `${id} 的预投票没有得到多数`,
    campaigns: (id) => (id === null ? "候选者请求投票" : `${id} 请求投票`),
    timers: (count) => `${count} 个计时器到期`,
    rivals: (names) => `${names} 请求投票`,
    votes: "多数派投票",
    votesNow: "等待选票",
    votesFailed: "没有多数：将再次选举",
    leadsNow: (id) => (id === null ? "它当选并发出空条目" : `${id} 当选并发出空条目`),
    leads: (id) => (id === null ? "它当选并提交空条目" : `${id} 当选并提交空条目`),
  },
});

export function electionText(
  { name, state }: ChainStep,
  { legs }: Chain,
  view: Mirror,
  { lang, list }: Language,
): string {
  const messages = ELECTION_MESSAGES[lang];
  const [first] = legs;
  // The candidates of one term share one chain.
  const own = view.candidacies.findLast((one) => one.candidate === first?.from && !one.pre);
  const rivals =
    own && ofKind(legs, "vote-request").length > 0 ? rivalsIn(view, own.term).map((one) => one.candidate) : [];
  const named = namer(view, "short");
  const candidate = state === "to-come" || first === undefined ? null : named(first.from);
  const isInVain = state === "failed" || state === "stuck";
  switch (name) {
    case "silence": {
      const known = causeOf({ legs }, view)?.is === "asked" ? messages.asked : messages.silence;
      return causeText({ legs }, view, lang) ?? (first === undefined ? messages.noLeader : known(named(first.from)));
    }
    case "timer":
      if (rivals.length > 1) return messages.timers(rivals.length);
      return isInVain && candidate !== null ? messages.timerFailed(candidate) : messages.timer(candidate);
    case "campaigns":
      return rivals.length > 1 ? messages.rivals(list(rivals.sort().map(named))) : messages.campaigns(candidate);
    case "votes":
      return isInVain ? messages.votesFailed : state === "now" ? messages.votesNow : messages.votes;
    default:
      return state === "now" ? messages.leadsNow(candidate) : messages.leads(candidate);
  }
}
