/** The headline of a run with lock clients, with its rules for the faults of etcd's members. */
import { causeSentence } from "../../../../engine/api/incidents.ts";
import { lostSitesAt, type Micros, SECOND } from "../../../../engine/index.ts";
import { inLang } from "../../../i18n/messages.ts";
import { accountFor, namer } from "../../../shared/view/facts.ts";
import { stallNews } from "../../stage/waits/stalls.ts";
import type { HeadlineOf } from "./choose.ts";
import { lockHeadlineWith } from "./lock-order.ts";
import type { LockFacts } from "./lock-rules.ts";
import type { Headline } from "./rule.ts";
import { stated } from "./stated.ts";
import { freshAftermath, riskText, stallText, stallUnderLeader } from "./trouble-rules.ts";
import { incidentOf, inOneLine } from "./trouble.ts";

/** A new leader makes the leases' timers jump, so its result says why before the cost follows. */
const LEASES_EXPLAINED: Micros = 1.5 * SECOND;

/** A paused member looks connected, so the faults take the place of the words on a missing quorum. */
function faultsWithoutQuorum({ view, language, election }: LockFacts, rest: () => Headline): Headline | null {
  const hasPause = [...view.members.values()].some(({ liveness }) => liveness === "paused");
  if (election?.wonAt !== null || view.status.hasQuorum || !hasPause) return null;
  return { ...rest(), detail: stallText(view, language) };
}

/** The cost of a stall takes the place of the election's result and of the lock's usual state. */
function costUnderLock(facts: LockFacts, rest: () => Headline): Headline | null {
  const news = freshAftermath(facts);
  if (news === null) return null;
  const usual = rest();
  const { topic, event } = usual;
  // A key that blocks the lock in vain is trouble too, and keeps the title.
  if (topic === "lock" && ["abandoned", "dead"].includes(facts.summary.verdict.is))
    return { ...usual, detail: news.detail };
  const { view, language, election } = facts;
  const isResult = event !== undefined && event === election?.title;
  if (isResult && view.at - (election.wonAt ?? 0) < LEASES_EXPLAINED) {
    const cause = causeSentence(incidentOf(view)?.cause, namer(view, "title"));
    return { ...usual, title: inOneLine([cause && inLang(cause, language.lang), usual.title], language) };
  }
  return isResult || (topic === "lock" && stallNews(view, language) === null) ? news : null;
}

/** A lock's usual state keeps the title, and the fault stands under it. */
function faultUnderLock(facts: LockFacts, rest: () => Headline): Headline | null {
  const { view, language, chain } = facts;
  const detail = chain === null ? riskText(facts) : "";
  const usual = detail === "" ? null : rest();
  if (usual?.isRunOn) return { ...usual, ...stated(usual, language.lang), isRunOn: false, detail };
  // A holder that was lost with its site would otherwise seem to have crashed by itself.
  const isOfSite = usual?.topic === "lock" && lostSitesAt(accountFor(view), view.at).length > 0;
  return isOfSite && stallNews(view, language) === null ? { ...usual, detail } : null;
}

export const lockHeadline: HeadlineOf = lockHeadlineWith([
  stallUnderLeader,
  faultsWithoutQuorum,
  costUnderLock,
  faultUnderLock,
]);
