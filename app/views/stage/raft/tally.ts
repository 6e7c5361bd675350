/** Derives the vote tally of a candidacy: the state of each voter's slot, and the reason for each denial. */
import {
  type Candidacy,
  type Flight,
  isDown,
  majority,
  type MemberState,
  type Note,
  type ProcessId,
} from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import type { Language } from "../../../i18n/language.ts";
import { labelOf, type Labels } from "../../../shared/link/labels.ts";
import { RAFT_MESSAGES } from "./messages.ts";

/** In display order, so that the granted votes fill the tally towards the majority line. */
const STATES = ["self", "granted", "saving", "in-flight", "denied", "ignored", "no-reply", "unasked"] as const;
type SlotState = (typeof STATES)[number];

export interface Traffic {
  readonly flights: ReadonlyMap<Flight["id"], Pick<Flight, "kind" | "from" | "to" | "term" | "lost">>;
}

/** A member that is cut off asks for pre-votes for a term that somebody has won without it. */
export const isInVain = ({ pre, term }: Candidacy, all: readonly Candidacy[]): boolean =>
  pre && all.some((other) => !other.pre && other.outcome === "won" && other.term >= term);

/** The latest candidacy of each candidate in the latest election, with the most relevant first. */
export function latestElection(all: readonly Candidacy[]): readonly Candidacy[] {
  // A member can time out just after another has started a higher term. That election, not the later one, decides.
  const isHeard = ({ votes, halves: [voters = []] }: Candidacy): boolean =>
    Object.keys(votes).length >= majority(voters.length);
  const isOvertaken = ({ term, from }: Candidacy): boolean =>
    all.some((other) => other.term > term && !other.pre && (other.to ?? from) >= from && isHeard(other));
  const last = all.findLast((one) => !isOvertaken(one) && !isInVain(one, all));
  // A pre-vote makes nobody a candidate.
  const inTerm = all.filter(({ term }) => term === last?.term);
  const rivals = inTerm.filter(
    (one) => !one.pre || (one === last && !isInVain(one, all)) || inTerm.every(({ pre }) => pre),
  );
  const latest = new Map(rivals.map((one) => [one.candidate, one]));
  const rank = ({ outcome, pre, to }: Candidacy): number =>
    outcome === "won" && !pre ? 3 : outcome === "open" ? 2 : Number((to ?? 0) >= (last?.from ?? 0));
  const grantedTo = ({ votes }: Candidacy): number =>
    Object.values(votes).filter(({ answer }) => answer === "granted").length;
  return [...latest.values()].toSorted((a, b) => rank(b) - rank(a) || grantedTo(b) - grantedTo(a) || a.id - b.id);
}

function slotState({ candidate, outcome, votes, term, pre }: Candidacy, id: ProcessId, view: Traffic): SlotState {
  const vote = votes[id];
  // A candidate asks for votes only once its own is on disk.
  const hasSaved = votes[candidate]?.counted === true;
  if (id === candidate) return hasSaved || outcome !== "open" ? "self" : "saving";
  if (vote?.answer === "denied" || vote?.answer === "ignored") return vote.answer;
  if (vote?.counted === true) return "granted";
  for (const flight of view.flights.values()) {
    if (flight.lost !== null || flight.term !== term) continue;
    const isRequest = flight.kind.endsWith("vote-request") && flight.from === candidate && flight.to === id;
    const isReply = flight.kind === "vote-granted" && flight.from === id && flight.to === candidate;
    if (isRequest || isReply) return "in-flight";
  }
  if (vote?.answer !== "granted") return hasSaved || pre ? "no-reply" : "unasked";
  // A voter replies only once its vote is on disk, and a winner stops counting at the majority.
  if (vote.disk === "saving" && outcome !== "lost") return "saving";
  return outcome === "won" && vote.disk !== "lost" ? "granted" : "no-reply";
}

export function slotsOf(candidacy: Candidacy, voters: readonly ProcessId[], view: Traffic) {
  return voters
    .map((id) => ({ id, state: slotState(candidacy, id, view) }))
    .toSorted((a, b) => STATES.indexOf(a.state) - STATES.indexOf(b.state));
}

/** @param now the candidate as it is now, if that is known. A tally stays on screen after its winner has gone. */
export function resultText(
  { outcome, pre, term, halves }: Candidacy,
  half: number,
  lang: Lang,
  now?: MemberState,
): string {
  const messages = RAFT_MESSAGES[lang];
  if (outcome === "open") return messages.toWin(majority(halves[half]?.length ?? 0));
  if (outcome === "lost") return messages.lost;
  const isGone = now !== undefined && (isDown(now.liveness) || now.role !== "leader" || now.term !== term);
  return isGone && !pre ? messages.deposed : messages.won(pre);
}

/** The fewest further votes that would win. One vote can count in both halves of a joint configuration. */
export function votesMissing({ halves, votes }: Candidacy): number {
  const isCounted = (id: ProcessId): boolean => votes[id]?.counted === true && votes[id].answer === "granted";
  const missing = halves.map((half) => Math.max(0, majority(half.length) - half.filter(isCounted).length));
  const shared = halves[0]?.filter((id) => !isCounted(id) && halves[1]?.includes(id) === true).length ?? 0;
  return Math.max(0, ...missing, missing.reduce((a, b) => a + b, 0) - shared);
}

/** A member's name with its label, if it has one. */
export const named = (labels: Labels | undefined, id: ProcessId): string => `${id} ${labelOf(labels, id)}`.trim();

/** Null until a voter has granted its vote. The reason holds only while none of Raft's rules is switched off. */
export function explainGrants(
  { lang, list }: Language,
  { candidate, votes }: Candidacy,
  labels?: Labels,
): string | null {
  const voters = Object.keys(votes).sort() as ProcessId[];
  const names = voters.flatMap((id) => (id !== candidate && votes[id]?.answer === "granted" ? named(labels, id) : []));
  return names.length === 0 ? null : RAFT_MESSAGES[lang].granted(list(names), named(labels, candidate));
}

/**
 * A sentence for each vote that was denied, ignored or lost. Voters with the same reason share a sentence.
 *
 * @param namesCheckQuorum false where something else is to blame for the ignored requests
 */
export function explainVotes(
  language: Language,
  candidacy: Candidacy,
  view: Traffic,
  labels?: Labels,
  namesCheckQuorum = true,
): readonly string[] {
  const messages = RAFT_MESSAGES[language.lang];
  const voters = [...new Set(candidacy.halves.flat())];
  const groups = new Map<string, { ids: string[]; sentence: (ids: string) => string }>();
  for (const { id, state } of slotsOf(candidacy, voters, view)) {
    const vote = candidacy.votes[id];
    if (vote === undefined || (state !== vote.answer && state !== "no-reply") || state === "granted") continue;
    const rule = namesCheckQuorum && vote.reason?.["rule"] === "leader-lease" ? messages.checkQuorum : "";
    const reason =
      vote.reason === null ? "" : describeReason(language, named(labels, candidacy.candidate), id, vote.reason) + rule;
    const sentence = (ids: string) => messages[vote.answer === "granted" ? "uncounted" : vote.answer](ids, reason);
    // A late timer is one voter's own, and its sentence speaks of "it".
    const key = sentence(vote.reason?.["lateBy"] === undefined ? "" : id);
    groups.set(key, { ids: [...(groups.get(key)?.ids ?? []), named(labels, id)], sentence });
  }
  return Array.from(groups.values(), ({ ids, sentence }) => sentence(language.list(ids)));
}

function describeReason(language: Language, candidate: string, voter: ProcessId, reason: Note["figures"]): string {
  const { newerLog, lastEntry, alreadyVoted, lowerTerm, leaderAlive, stillLeader, lateTimers, stillFollows } =
    RAFT_MESSAGES[language.lang];
  const { rule, vote, leader, lateBy } = reason;
  if (lateBy === "disk" || lateBy === "pause" || lateBy === "clock")
    return stillFollows(lateTimers[lateBy], String(leader));
  if (rule === "one-vote-a-term" && typeof vote === "string") return alreadyVoted(vote);
  if (rule === "lower-term") return lowerTerm(String(reason["theirs"]), String(reason["ours"]));
  if (rule === "leader-lease") return leader === voter ? stillLeader : leaderAlive(String(leader));
  if (rule !== "log-up-to-date") return language.translateText("rule", String(rule), reason);
  const entry = (name: string): string => {
    const [term = "", index = ""] = String(reason[name]).split("/");
    return lastEntry(term, index);
  };
  return newerLog(candidate, entry("ours"), entry("theirs"));
}
