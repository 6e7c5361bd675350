/** Chooses the messages that a lesson on Raft draws, and their words. */
import { type LegKind, type Micros, SECOND } from "../../../../../engine/index.ts";
import { type ReplayMessage, segmentAt } from "../../../../../engine/api/replay.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { type Hop, legsOf, shownHops } from "../../model/hops.ts";
import { isLoose, looseHops, MESSAGE_NAMES } from "../lesson/loose-hops.ts";
import type { TokenWords } from "../../model/content.ts";
import type { ReplayMoment } from "../../replayed-scene.ts";
import { registerToken } from "../../systems/register/step-text.ts";
import { RING_WORDS } from "./lesson-messages.ts";

type Clock = Pick<ReplayMoment, "replay" | "timeScale" | "playbackTime" | "playing" | "at">;

/** A message that crosses in less playback time would only flicker. */
const SEEN_FROM_SECONDS = 0.15;
/** The words of more messages would cover each other. */
const WORDED_UP_TO = 8;
/** `AppendEntries` is a long word, so only so many messages carry it. */
const NAMED_UP_TO = 2;
/** After that word, a token has room for a value of this length. */
const VALUE_NAMED_UP_TO = 3;
const VOTING: ReadonlySet<LegKind> = new Set(["pre-vote-request", "pre-vote", "vote-request", "vote", "refusal"]);

/** Whether a message that takes this long can be followed at the moment's pace. */
function isSeen({ timeScale, playbackTime, playing }: Clock, duration: Micros): boolean {
  const { from, to, lasts } = segmentAt(timeScale, playbackTime);
  return !playing || duration * lasts >= SEEN_FROM_SECONDS * (to - from);
}

function areMessagesSeen(clock: Clock): boolean {
  const { messages, views } = clock.replay;
  return views?.hasHops === true && isSeen(clock, messages.find(isLoose)?.duration ?? SECOND);
}

/** Beside the logs, every heartbeat would distract. There the picture's usual dot stands for several, unless a caption names them. */
export function drawsHeartbeats(moment: ReplayMoment): boolean {
  const { names, hides } = moment.scene ?? {};
  return (hides?.includes("logs") || names?.includes("heartbeats") || isStepped(moment)) && areMessagesSeen(moment);
}

/** It changes whenever a message that can be seen leaves or arrives, and the picture must then be drawn again. */
export function trafficCount(clock: Clock): number {
  const { replay, at } = clock;
  if (!areMessagesSeen(clock)) return 0;
  return replay.messages.reduce((sum, one) => sum + Number(one.at <= at) + Number(one.at + one.duration <= at), 0);
}

/** @param chain the id of the cause whose trail is shown */
export function lessonHops(moment: ReplayMoment, view: Mirror, chain: number | undefined, lang: Lang): Hop[] {
  const { names = [], hides = [] } = moment.scene ?? {};
  const ofLegs = shownHops(view, chain, true)
    .filter(({ start, end, stop }) => start === end || stop !== undefined || isSeen(moment, end - start))
    .filter(({ kind }) => VOTING.has(kind) || !hides.includes("logs"));
  const loose = areMessagesSeen(moment) ? looseHops(moment.replay, view, lang, (one) => isWanted(moment, one)) : [];
  const all = [...ofLegs, ...loose];
  const namesCopies = names.includes("appends") && all.filter(({ kind }) => kind === "copy").length <= NAMED_UP_TO;
  const wordsOf = (hop: Hop): TokenWords => {
    const legs = legsOf(view).filter((leg) => leg.chain === hop.chain);
    const usual = registerToken(lang, hop, legs);
    if (hop.kind === "ack") return { ...usual, text: MESSAGE_NAMES[lang]["append-ok"] };
    if (hop.kind === "confirmation") return { ...usual, text: RING_WORDS[lang].confirmed };
    if (hop.kind !== "copy" || !namesCopies) return usual;
    return { ...usual, text: RING_WORDS[lang].append(usual.text.length <= VALUE_NAMED_UP_TO ? usual.text : "") };
  };
  const namesBeats = names.includes("heartbeats") || isStepped(moment);
  const isCrowded = all.filter(({ words }) => namesBeats || words?.look !== "heartbeat").length > WORDED_UP_TO;
  return all.map((hop) => {
    const { words, start, end } = hop;
    if (words === undefined) return isCrowded || start === end ? hop : { ...hop, words: wordsOf(hop) };
    const isBare = isCrowded || (words.look === "heartbeat" && !namesBeats);
    return isBare ? { ...hop, words: { ...words, text: "" } } : hop;
  });
}

/** The player of a challenge steps from one message to the next, and must see each. */
const isStepped = ({ staging, playing }: ReplayMoment): boolean => staging?.isChallenge === true && !playing;

function isWanted(moment: ReplayMoment, { kind, to, at, duration }: ReplayMessage): boolean {
  if (kind === "heartbeat") return drawsHeartbeats(moment);
  if (isStepped(moment)) return true;
  if (!moment.scene?.names?.includes("appends") || kind === "append-ok") return false;
  // An empty append that is accepted only passes on the commit index.
  const isRefusal = (reply: ReplayMessage): boolean =>
    reply.kind === "append-refused" && reply.from === to && reply.at === at + duration;
  return kind === "append-refused" || moment.replay.messages.some(isRefusal);
}
