/** The election that a scene is about, and what each member has to do with it. */
import { type Candidacy, type Micros, MS, type ProcessId, sidesOf } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { confOf } from "../../../../shared/view/facts.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { latestElection, slotsOf, type Traffic } from "../../../stage/raft/tally.ts";
import { STORY_MESSAGES } from "../../../stage/words/messages.ts";
import { isUnderWay, legsOf } from "../../model/hops.ts";
import type { MemberContent } from "../../model/content.ts";
import { RING_WORDS } from "./lesson-messages.ts";

export interface Election {
  /** The most relevant comes first, and has the tally. */
  readonly rivals: readonly [Candidacy, ...Candidacy[]];
  readonly traffic: Traffic;
}

/** A scene that begins with a result may begin this much after it. */
export const JUST_BEFORE: Micros = 1;

/** Null if the latest election was over before the scene began. */
export function electionIn(view: Mirror, since: Micros): Election | null {
  // A campaign for an old term displaces no election on the Raft page. In a lesson, it is the news.
  const recent = view.candidacies.filter(({ to, outcome, pre }) => {
    if (to === null) return true;
    // A pre-vote that is over has changed nothing.
    return !pre && (outcome === "won" ? to >= since - JUST_BEFORE : to > since);
  });
  const [shown, ...others] = latestElection(recent);
  return shown === undefined ? null : { rivals: [shown, ...others], traffic: trafficOf(view, shown) };
}

/** A replay's view has no messages, but its legs tell of them. */
function trafficOf(view: Mirror, { term, from: begunAt }: Candidacy): Traffic {
  const legs = legsOf(view).filter(({ start, kind }) => start >= begunAt && kind.includes("vote"));
  const flights = legs
    .filter((leg) => leg.stop === undefined && isUnderWay(leg, view.at))
    .map(({ id, kind, from, to }) => {
      const sent = kind.endsWith("request") ? "vote-request" : "vote-granted";
      return [id, { kind: sent, from, to, term, lost: null }] as const;
    });
  return { flights: new Map(flights) };
}

export function votesFor(candidacy: Candidacy, traffic: Traffic): readonly [has: number, of: number] {
  const slots = slotsOf(candidacy, [...new Set(candidacy.halves.flat())], traffic);
  return [slots.filter(({ state }) => state === "self" || state === "granted").length, slots.length];
}

/** A candidate has its votes, and a voter its answer. Null for a member that takes no part. */
export function electionNote(
  view: Mirror,
  election: Election,
  id: ProcessId,
  lang: Lang,
  hasLabel: boolean,
): MemberContent["note"] {
  const { rivals, traffic } = election;
  const strings = STORY_MESSAGES[lang];
  const own = rivals.find(({ candidate }) => candidate === id);
  const member = view.members.get(id);
  if (member?.liveness !== "running") return null;
  if (own !== undefined && member.role !== "follower" && (own.pre || own.term === member.term)) {
    const [has, of] = votesFor(own, traffic);
    const counted = own.pre ? RING_WORDS[lang].preVotes(has, of) : strings.votes(has, of);
    // A label such as "S5" would run into the number.
    return { wordings: [counted, `${has}/${of}`].map((text) => (hasLabel ? `· ${text}` : text)), tone: "asking" };
  }
  // The vote is the member's own memory of it, which a switched-off rule may lose.
  const chosen = rivals.find(({ candidate, term }) => candidate === member.votedFor && term === member.term);
  if (chosen !== undefined && chosen !== own) return { wordings: [strings.votedFor(chosen.candidate)], tone: "asking" };
  const answer = rivals[0].votes[id]?.answer ?? "granted";
  return answer === "granted" ? null : { wordings: RING_WORDS[lang].answers[answer], tone: "danger" };
}

/** The timeout that a follower has drawn. A timer fires on a tick, so the wait is up to a millisecond shorter. */
export function timeoutNote({ members }: Mirror, id: ProcessId, lang: Lang): MemberContent["note"] {
  const { timer, role, liveness } = members.get(id) ?? {};
  if (timer?.kind !== "election" || role !== "follower" || liveness !== "running") return null;
  return { wordings: RING_WORDS[lang].timeout(Math.ceil((timer.firesAt - timer.setAt) / MS)), tone: "neutral" };
}

/** In a partition, the leader that has a quorum says so. A member without one has its own note. */
export function quorumNote(view: Mirror, id: ProcessId, lang: Lang): MemberContent["note"] {
  const side = sidesOf(view.memberIds, view.cuts).find((one) => one.includes(id));
  if (side === undefined || view.status.leader !== id) return null;
  const { voters } = confOf(view);
  const reached = voters.filter((one) => side.includes(one) && view.members.get(one)?.liveness === "running");
  return { wordings: RING_WORDS[lang].quorum(reached.length, voters.length), tone: "neutral" };
}
