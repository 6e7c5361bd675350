/** The first draft of an incident's story: its fault, consequence, recovery and cost, under a title. */
import { type Micros, MS } from "../../base/units.ts";
import { ANNOTATION_LIMITS } from "../annotation.ts";
import { sentences } from "../narrator/narration.ts";
import type { TimeSpan } from "../replay.ts";
import type { Localized } from "../story.ts";
import { type Cost, costsOf, earlyEnd, sparedIn, stated } from "./cost.ts";
import { type Episode, hitsServers } from "./episode.ts";
import { type Fault, type Happening, pluralOf, standingAt } from "./faults.ts";
import { harmOf } from "./harm.ts";
import { consequenceOf, faultMoment, recoveryOf, violationOf } from "./moments.ts";
import { capitalized } from "./phrases.ts";
import type { Subject } from "./subject.ts";

interface IncidentDraft extends TimeSpan {
  readonly title: Localized;
  /** In order of time, each on its own whole millisecond. The last is the cost, at the span's end. */
  readonly captions: readonly Happening[];
}

const NO_HARM: Cost = { clause: ["no harm was seen", "没有发现损失"] };

export function incidentDraft(episode: Episode, subject: Subject): IncidentDraft {
  const { account } = subject;
  const recovery = recoveryOf(episode, subject);
  const consequence = consequenceOf(episode, subject, recovery?.at ?? episode.to);
  const moments = [
    faultMoment(episode, subject),
    consequence,
    violationOf(episode, account, consequence),
    recovery,
  ].filter((one) => one !== undefined);
  const all = [...moments.sort((a, b) => a.at - b.at), costMoment(episode, subject)];
  const [from, to] = [MS * Math.ceil(episode.from / MS), MS * Math.floor(episode.to / MS)];
  return { from, to, title: titleOf(episode, subject), captions: spaced(all, to) };
}

/** Two captions cannot have one moment, and a caption comes at or just after what it tells. */
function spaced(moments: readonly Happening[], end: Micros): Happening[] {
  let before = -Infinity;
  return moments.map(({ at, title, text }, i) => {
    before = Math.min(end - (moments.length - 1 - i) * MS, Math.max(before + MS, MS * Math.ceil(at / MS)));
    return { at: before, title, text };
  });
}

function costMoment(episode: Episode, subject: Subject): Happening {
  const [main, ...others] = costsOf(episode, subject.account);
  const spared = sparedIn(episode, subject);
  const [en, zh] = (main ?? NO_HARM).clause;
  return {
    at: episode.to,
    title: [`Cost: ${en}.`, `代价：${zh}。`],
    text: sentences(
      main?.detail,
      ...others.map((cost) => sentences(stated(cost), cost.detail)),
      ...spared.map(stated),
      earlyEnd(episode, subject),
    ),
  };
}

/** All the costs, without their details. */
export function costSummary(episode: Episode, subject: Subject): Localized {
  const all = [...costsOf(episode, subject.account), ...sparedIn(episode, subject)];
  return sentences(...(all.length > 0 ? all : [NO_HARM]).map(stated), earlyEnd(episode, subject)) ?? stated(NO_HARM);
}

/** The faults that a title blames, in wordings of falling length. */
function faultsNoun(episode: Episode, subject: Subject): Localized[] {
  const { fault, from } = episode;
  const earlier = episode.faults.filter(({ at }) => at < fault.at);
  const isAlone =
    earlier.length > 0 &&
    standingAt(subject.account, fault.at - 1).length === 0 &&
    hasCostNothing(earlier, fault, subject);
  const faults = isAlone ? episode.faults.slice(earlier.length) : episode.faults;
  const [first = fault, second] = faults;
  const plural = faults.every(({ kind }) => kind === fault.kind) ? pluralOf(fault.kind) : undefined;
  const all: Localized = [`${faults.length} ${plural ?? "faults"}`, `${faults.length} 次故障`];
  const withOther = both(fault.noun, ["another fault", "另一次故障"]);
  if (second !== undefined)
    return faults.length === 2 && plural === undefined ? [both(first.noun, second.noun), withOther, all] : [all];
  const hasStanding = standingAt(subject.account, from).length > 0 && from < fault.at && !isAlone;
  return hasStanding
    ? [both(fault.noun, ["an earlier fault", "更早的一次故障"]), ["2 faults", "2 次故障"]]
    : [fault.noun, ["a fault", "一次故障"]];
}

/** Faults of the servers that have been repaired without a cost, such as the followers' turns in a rolling restart. */
function hasCostNothing(earlier: readonly Fault[], { at }: Fault, subject: Subject): boolean {
  const { outages, failures, losses } = harmOf(subject, earlier, at - 1);
  return (
    earlier.every((one) => hitsServers([one], subject.account)) &&
    outages.length + failures.length + losses.length === 0
  );
}

const both = (a: Localized, b: Localized): Localized => [`${a[0]} and ${b[0]}`, `${a[1]}和${b[1]}`];

/** The longest wording that fits a title. */
function titleOf(episode: Episode, subject: Subject): Localized {
  const [main = NO_HARM] = [...costsOf(episode, subject.account), ...sparedIn(episode, subject)];
  const [en, zh] = main.clause;
  const wordings = faultsNoun(episode, subject).map(
    ([noun, nounZh]): Localized =>
      main.effect
        ? capitalized([`${noun} ${main.effect[0]}`, nounZh + main.effect[1]])
        : [`After ${noun}, ${en}`, `${nounZh}之后，${zh}`],
  );
  return wordings.find(([text]) => text.length <= ANNOTATION_LIMITS.title) ?? stated(main);
}
