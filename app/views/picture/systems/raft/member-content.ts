/** What each member's disc, note and lane show. */
import {
  type Ballot,
  type Candidacy,
  entryId,
  halvesOf,
  idleSpeedOf,
  isDown,
  linked,
  linkKey,
  type MemberView,
  type Micros,
  nameOf,
  type ProcessId,
  reachedBy,
  SECOND,
  tablesOf,
} from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { languageOf } from "../../../../i18n/language.ts";
import { formatSpan } from "../../../../i18n/span.ts";
import { cellAt } from "../../../../shared/view/entries.ts";
import { clusterOf, confOf, confPlaceOf, lacksQuorum, laneIds, namer } from "../../../../shared/view/facts.ts";
import { missedHeartbeat } from "../../../../shared/view/heartbeat.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { memberModel } from "../../../stage/cluster/model.ts";
import { STORY_MESSAGES } from "../../../stage/words/messages.ts";
import { type Chain, currentStep, isCommitted } from "../../model/chain.ts";
import type { Count, MemberContent, Tone } from "../../model/content.ts";
import type { TimeSpan } from "../../marks/marks.ts";
import { FAULT_WORDS } from "../../scene/fault-messages.ts";
import { PICTURE_MESSAGES } from "../../scene/messages.ts";
import type { Wordings } from "../../marks/text-fit.ts";

const RESULT_STAYS: Micros = SECOND;

export function memberContents(view: Mirror, chain: Chain | null, lang: Lang): MemberContent[] {
  const messages = PICTURE_MESSAGES[lang];
  const cluster = clusterOf(view);
  return laneIds(view).map((id): MemberContent => {
    const member = view.members.get(id);
    const place = view.membership.find((one) => one.id === id);
    const isLearner = place?.is === "learner";
    // A removed member that has not heard of that may still lead or campaign, and then looks so.
    const isQuiet = member?.role === "follower" || member?.role === "learner";
    if (place?.is === "removed" && isQuiet) return absentContent(view, id, "removed", lang);
    if (member === undefined || place?.isStarted === false)
      return { ...absentContent(view, id, "unstarted", lang), isLearner };
    const { look, role, label } = memberModel(member, cluster, STORY_MESSAGES[lang], view.topology);
    const isAlone = lacksQuorum(view, member);
    const candidacy = shownCandidacy(view, id);
    const tally = candidacy === null ? [] : tallyOf(candidacy);
    const granted = tally.filter((ballot) => ballot === "granted").length;
    const refused = tally.filter((ballot) => ballot === "refused").length;
    const note = noteOf(view, member, lang);
    const remarks = [
      isAlone && messages.noQuorum,
      note?.wordings[0],
      candidacy && messages.tally(granted, refused, tally.length),
    ];
    const votes = look === "candidate" && candidacy && figureOf(granted, tally.length, lang);
    return {
      id,
      look: look === "candidate" && member.role === "pre-candidate" ? "pre-vote" : look,
      isLearner,
      role,
      term: member.term,
      label: [label, ...remarks.filter(Boolean)].join(", "),
      isAlone,
      note,
      candidacy,
      tally,
      draining: drainingOf(member, view),
      count: votes
        ? { figure: votes, what: messages.counted.votes, tone: "asking" }
        : copiesOf(view, member, chain, lang),
    };
  });
}

function absentContent(view: Mirror, id: ProcessId, look: "removed" | "unstarted", lang: Lang): MemberContent {
  const role = FAULT_WORDS[lang][look];
  const label = STORY_MESSAGES[lang].label(nameOf(view, id), [role]);
  const idle = { term: null, isAlone: false, note: null, candidacy: null, tally: [], draining: null, count: null };
  return { id, look, role, label, ...idle };
}

function shownCandidacy(view: Mirror, id: ProcessId): Candidacy | null {
  const { candidacies, members, at } = view;
  const member = members.get(id);
  const last = candidacies.findLast(({ candidate, pre }) => candidate === id && !pre);
  if (member === undefined || last?.term !== member.term || isDown(member.liveness)) return null;
  const hasJustWon = last.outcome === "won" && at < (last.to ?? at) + RESULT_STAYS * idleSpeedOf(view);
  return member.role === "candidate" || hasJustWon ? last : null;
}

function tallyOf({ halves, votes }: Candidacy): Ballot[] {
  const ballots = [...new Set(halves.flat())].map((voter): Ballot => {
    const vote = votes[voter];
    if (vote?.counted !== true) return "asked";
    return vote.answer === "granted" ? "granted" : "refused";
  });
  const order: readonly Ballot[] = ["granted", "refused", "asked"];
  return ballots.sort((a, b) => order.indexOf(a) - order.indexOf(b));
}

function noteOf(view: Mirror, member: MemberView, lang: Lang): MemberContent["note"] {
  const messages = PICTURE_MESSAGES[lang];
  const strings = STORY_MESSAGES[lang];
  const { id, votedFor, term, liveness } = member;
  if (liveness !== "running") return null;
  if (votedFor !== null && votedFor !== id && shownCandidacy(view, votedFor)?.term === term)
    return { wordings: [strings.votedFor(nameOf(view, votedFor, "short"))], tone: "asking" };
  const disk = view.slow.disks.find((one) => one.id === id);
  if (disk) return { wordings: messages.slowDisk(formatSpan(languageOf(lang), disk.takes)), tone: "danger" };
  const place = confPlaceOf(id)(view);
  if (place === "learner" && !view.settings.broken.includes("count-learners"))
    return { wordings: FAULT_WORDS[lang].learner, tone: "neutral" };
  if (place === "old" || place === "new") return { wordings: [strings.halves[place]], tone: "neutral" };
  // With a hatched lane between them, two members would otherwise look cut off from each other.
  const others = reachedBy(member, clusterOf(view)).flatMap((one) => (one.id === id ? [] : one.id));
  const isCut = (from: ProcessId, to: ProcessId): boolean => view.cuts.has(linkKey({ from, to }));
  const isSplit = view.memberIds.some((a) => view.memberIds.some((b) => isCut(a, b) && isCut(b, a)));
  if (!isSplit || view.memberIds.length !== 3 || others.length === 0) return null;
  const names = others.map(namer(view, "short"));
  return { wordings: [messages.reaches(names.join(", ")), `↔ ${names.join(" ")}`], tone: "neutral" };
}

function drainingOf({ timer, liveness }: MemberView, { at, timing }: Mirror): TimeSpan | null {
  if (timer?.kind !== "election" || liveness !== "running") return null;
  const from = timer.setAt + missedHeartbeat(timing);
  return from <= at && from < timer.firesAt ? { from, to: timer.firesAt } : null;
}

function figureOf(has: number, of: number, lang: Lang): Wordings {
  return [PICTURE_MESSAGES[lang].count(has, of), `${has}/${of}`, String(has)];
}

/** A leader does not hear that a copy has since been overwritten by a newer leader, or wiped. */
function hasLostCopy(view: Mirror, voter: ProcessId, leader: ProcessId, index: number): boolean {
  const log = view.logs.get(voter);
  const term = cellAt(view.logs.get(leader), index)?.term;
  if (log === undefined || term === undefined) return false;
  // A snapshot has only committed entries.
  if (index < log.firstIndex) return tablesOf(view)?.entries?.get(entryId({ index, term }))?.stage === "lost";
  return cellAt(log, index)?.term !== term;
}

/** A leader counts the copies that it has heard of. A follower's log has a copy a moment before that. */
function copiesOf(view: Mirror, leader: MemberView, chain: Chain | null, lang: Lang): Count | null {
  const { id, role, liveness, commit, lastIndex, durable, progress, term } = leader;
  if (role !== "leader" || isDown(liveness)) return null;
  const { counted } = PICTURE_MESSAGES[lang];
  // A stale leader has not heard of a later configuration.
  const halves = halvesOf((view.status.leader !== id && leader.conf) || confOf(view));
  const voters = [...new Set(halves.flat())];
  const heardOf = (index: number, among: readonly ProcessId[] = voters): number =>
    among.filter(
      (voter) =>
        (voter === id ? durable : (progress?.[voter]?.match ?? 0)) >= index && !hasLostCopy(view, voter, id, index),
    ).length;
  const count = (has: number, what: Wordings, tone: Tone = "neutral"): Count => ({
    figure: figureOf(has, voters.length, lang),
    what,
    tone,
  });
  if (view.status.leader !== id) return commit < lastIndex ? count(heardOf(commit + 1), counted.stuck, "danger") : null;
  const entry = chain?.kind === "catch-up" ? undefined : chain?.entry;
  if (chain && entry?.id === entryId({ index: entry?.index ?? 0, term })) {
    const copies = heardOf(entry.index);
    // A membership change is committed by a majority of the voters before it.
    if (isCommitted(entry) && halves.some((half) => 2 * heardOf(entry.index, half) <= half.length)) return null;
    if (isCommitted(entry)) return count(copies, copies < voters.length ? counted.majority : counted.confirmed);
    const isStuck = currentStep(chain)?.state === "stuck";
    return isStuck ? count(copies, counted.stuck, "danger") : count(copies, counted.confirmed);
  }
  const isSplit = voters.some((voter) => !linked(view.cuts, id, voter));
  const isShort = isSplit && commit === lastIndex && heardOf(commit) < voters.length;
  return isShort ? count(heardOf(commit), counted.committed) : null;
}
