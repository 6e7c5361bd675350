/** Chooses what the live picture's headline says. The rules know only the run, and not what the user steps or follows. */
import type { Language } from "../../../../i18n/language.ts";
import type { Headline } from "../../../picture/headline/rule.ts";
import { stated, statedSteps } from "../../../picture/headline/stated.ts";
import { type Chain, currentStep } from "../../../picture/model/chain.ts";
import type { Incident } from "../../../picture/scene/incident.ts";
import { LOCK_MESSAGES } from "../../../stage/lock/messages.ts";
import type { StepNote } from "../../debugger/step-note.ts";
import type { FollowedText, StepNews } from "../live-system.ts";
import type { LayerProps } from "../use-layers.ts";

export interface HeadFacts {
  readonly layers: Pick<LayerProps, "details" | "view" | "model">;
  readonly chain: Chain | null;
  /** Its rows take the place of a chain's steps. */
  readonly incident: Incident | null;
  /** What the rules say about this moment. */
  readonly headline: Headline;
}

export interface HeadText extends FollowedText, Pick<Headline, "topic"> {
  readonly isAlarm?: boolean;
  /** The stages are the steps of this chain. */
  readonly chain?: Chain;
  /** The detail is shown beside the stages, which otherwise take its place. */
  readonly isReason?: boolean;
  /** A sentence with an election's cause, to stand before the title. */
  readonly cause?: string;
}

interface Known extends HeadFacts {
  readonly language: Language;
  /** What the user's last step did. */
  readonly news: StepNews | null;
  /** The rules' headline, with its steps. */
  readonly usual: HeadText;
}

/** The first rule that applies decides. */
const RULES: readonly ((known: Known) => HeadText | null)[] = [alarm, followed, lastStep];

export function headText(facts: HeadFacts, note: StepNote | null, language: Language): HeadText {
  const news =
    note?.kind === "done"
      ? (facts.layers.details?.step({ ...note, after: facts.layers.view }, language.lang) ?? null)
      : null;
  const known = { ...facts, language, news, usual: usualText(facts, language) };
  return RULES.reduce<HeadText | null>((found, rule) => found ?? rule(known), null) ?? known.usual;
}

function usualText({ layers: { model }, chain, incident, headline }: HeadFacts, { lang }: Language): HeadText {
  const { topic, isReason = false } = headline;
  const isAlarm = topic === "alarm" || (topic === "lock" && model.cards.some(({ card }) => card.isTrue === false));
  const text = { ...stated(headline, lang), isAlarm, ...(topic && { topic }) };
  if (incident !== null) return { ...text, stages: stepsOf(incident) };
  if (chain === null) return text;
  const stages = statedSteps(headline, chain, model.steps);
  const { stop, space } = LOCK_MESSAGES[lang];
  const cause = chain.culprit && stages[0] && stages[0].text + stop + space;
  return { ...text, chain, stages, isReason, ...(chain.entry && { entry: chain.entry }), ...(cause && { cause }) };
}

function stepsOf({ rows }: Incident): NonNullable<HeadText["stages"]> {
  return rows.map(({ step, fate }) => ({ state: fate === "stale" ? "failed" : "done", text: step }));
}

/** A lock that has failed stays in the title, whatever the user steps or follows. */
function alarm({ headline: { topic }, incident, news, usual }: Known): HeadText | null {
  if (topic !== "alarm" && topic !== "saved") return null;
  return news === null || incident !== null
    ? usual
    : { title: usual.title, detail: news.did, isAlarm: topic === "alarm" };
}

function followed({ layers: { details, view, model }, language }: Known): HeadText | null {
  return details?.followed(view, model, language) ?? null;
}

function lastStep({ chain, headline, news, usual }: Known): HeadText | null {
  if (news === null) return null;
  const { title } = news;
  if (news.remark !== null) return { title, detail: news.remark };
  const hasStopped = usual.isReason === true || (chain !== null && currentStep(chain)?.state === "failed");
  return { ...usual, title, detail: hasStopped ? headline.detail : usual.title, isAlarm: false };
}
