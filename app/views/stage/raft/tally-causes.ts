/** What the tally says about the cause of its election: late votes, or an earlier election that the voters ignored. */
import { type ElectionCause, listed, roughTime } from "../../../../engine/api/incidents.ts";
import { type Candidacy, MS, type Timing } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { defineMessages, inLang } from "../../../i18n/messages.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";

const MESSAGES = defineMessages({
  en: {
    lateVotes: (range: string) => `Votes come back later than the election timeout (${range}).`,
    lateVotesBefore: (range: string) => `Earlier votes came back later than the election timeout (${range}).`,
    latency: (time: string, range: string) =>
      `Messages took ${time}. At that latency, votes can come back later than the election timeout (${range}).`,
    ignoredBefore: (voters: string, id: string, term: number) =>
      `${voters} ignored ${id} in term ${term}, believing that there was still a leader (CheckQuorum).`,
  },
  zh: {
    lateVotes: (range) => `选票回来时已经超过了选举超时（${range}）。`,
    lateVotesBefore: (range) => `此前的选票回来时已经超过了选举超时（${range}）。`,
    latency: (time, range) => `消息走了 ${time}。延迟这么高，选票回来时可能已经超过选举超时（${range}）。`,
    ignoredBefore: (voters, id, term) => `任期 ${term} 中，${voters} 以为领导者还在，所以忽略了 ${id}（CheckQuorum）。`,
  },
});

export interface Elections {
  readonly candidacies: readonly Candidacy[];
  readonly causes: readonly ElectionCause[];
  readonly timing: Timing;
}

export const electionsIn = ({ candidacies, cost, timing }: Mirror): Elections => ({
  candidacies,
  causes: [...cost.causes.values()],
  timing,
});

/** It compares event ids, because a replay's causes and candidacies are on different clocks. */
const causeOf = ({ id, candidate }: Candidacy, { causes }: Elections): ElectionCause | undefined =>
  causes.findLast((cause) => cause.candidate === candidate && cause.id <= id);

const latencyIn = ({ obstacles }: ElectionCause) =>
  obstacles.flatMap((one) => [one, one.because]).find((one) => one?.kind === "latency");

/** Whether late votes or latency caused the candidacy. Switching CheckQuorum off helps with neither. */
export function isLate(shown: Candidacy, elections: Elections): boolean {
  const cause = causeOf(shown, elections);
  return cause?.is === "silence" && (cause.hasLateVotes || latencyIn(cause) !== undefined);
}

export function explainLateVotes(lang: Lang, shown: Candidacy, elections: Elections): string | null {
  const cause = causeOf(shown, elections);
  if (cause === undefined || !isLate(shown, elections)) return null;
  const messages = MESSAGES[lang];
  const { tick, electionTicks, electionSpreadTicks } = elections.timing;
  const range = `${(tick * electionTicks) / MS}–${(tick * (electionTicks + electionSpreadTicks)) / MS}\u00a0ms`;
  if (!cause.hasLateVotes) return messages.latency(inLang(roughTime(latencyIn(cause)?.takes ?? 0), lang), range);
  return shown.outcome === "won" && !shown.pre ? messages.lateVotesBefore(range) : messages.lateVotes(range);
}

const ignoringVoters = ({ votes }: Candidacy): string[] =>
  Object.entries(votes).flatMap(([id, { reason }]) => (reason?.["rule"] === "leader-lease" ? id : []));

const isIgnored = (candidacy: Candidacy): boolean => ignoringVoters(candidacy).length > 0;

/** The ignored election whose term deposed the last leader, and so led to the shown one. */
function ignoredBefore(shown: Candidacy, elections: Elections): Candidacy | null {
  if (isIgnored(shown) || isLate(shown, elections)) return null;
  const raisers = (causeOf(shown, elections)?.obstacles ?? []).flatMap(({ kind, others }) =>
    kind === "higher-term" || kind === "return" ? others : [],
  );
  // Split votes may lie in between, but no successful election.
  const before = elections.candidacies.findLast(
    (one) =>
      one.term < shown.term &&
      !one.pre &&
      (one.outcome === "won" || (raisers.includes(one.candidate) && isIgnored(one))),
  );
  return before === undefined || before.outcome === "won" ? null : before;
}

/** Whether the tally has a sentence about a request that was ignored because of CheckQuorum. */
export const blamesCheckQuorum = (shown: Candidacy, elections: Elections): boolean =>
  (isIgnored(shown) && !isLate(shown, elections)) || ignoredBefore(shown, elections) !== null;

/**
 * Explains an election that the voters ignored just before this one. Its higher term deposes the leader, so the next
 * election replaces its tally within one timeout, which is too soon to read it.
 */
export function explainIgnoredElection(lang: Lang, shown: Candidacy, elections: Elections): string | null {
  const before = ignoredBefore(shown, elections);
  if (before === null) return null;
  const voters = inLang(listed(ignoringVoters(before).toSorted()), lang);
  return MESSAGES[lang].ignoredBefore(voters, before.candidate, before.term);
}
