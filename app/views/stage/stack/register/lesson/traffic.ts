/** The messages of a lesson on Raft. Heartbeats and empty appends belong to no cause, so only the replay has them. */
import { type Leg, type LegKind, type Micros, SECOND } from "../../../../../../engine/index.ts";
import { type Replay, type ReplayMessage, segmentAt } from "../../../../../../engine/replay.ts";
import type { Lang } from "../../../../../i18n/lang.ts";
import type { Mirror } from "../../../../../shared/view/mirror.ts";
import { type Hop, legsOf, shownHops } from "../../hops.ts";
import type { TokenWords } from "../../picture/content.ts";
import type { ReplayMoment } from "../../replayed-scene.ts";
import { REGISTER_MESSAGES } from "../messages.ts";
import { registerToken } from "../step-text.ts";
import { RING_WORDS } from "./messages.ts";

type Clock = Pick<ReplayMoment, "replay" | "timeScale" | "playbackTime" | "playing" | "at">;

/** A message that crosses in less playback time would only flicker. */
const SEEN_FROM_SECONDS = 0.15;
/** The words of more messages would cover each other. */
const WORDED_UP_TO = 8;
/** `AppendEntries` is a long word, so only so many messages carry it. */
const APPENDS_NAMED_UP_TO = 2;
/** After that word, a token has room for a value of this length. */
const VALUE_NAMED_UP_TO = 3;
const VOTING: ReadonlySet<LegKind> = new Set(["pre-vote-request", "pre-vote", "vote-request", "vote", "refusal"]);
/** The kind of hop that stands for a message without a leg. */
const KINDS: Partial<Record<ReplayMessage["kind"], LegKind>> = {
  heartbeat: "check",
  append: "copy",
  "append-refused": "mismatch",
};

/** Whether a message that takes this long can be followed at the moment's pace. */
function isSeen({ timeScale, playbackTime, playing }: Clock, duration: Micros): boolean {
  const { from, to, lasts } = segmentAt(timeScale, playbackTime);
  return !playing || duration * lasts >= SEEN_FROM_SECONDS * (to - from);
}

function areMessagesSeen(clock: Clock): boolean {
  const { messages, views } = clock.replay;
  return views?.hasHops === true && isSeen(clock, messages.find(({ kind }) => kind in KINDS)?.duration ?? SECOND);
}

/** Beside the logs, every heartbeat would distract. There the picture's usual dot stands for several, unless a caption names them. */
export function drawsHeartbeats(moment: ReplayMoment): boolean {
  const { names, hides } = moment.scene ?? {};
  return Boolean(hides?.includes("logs") || names?.includes("heartbeats")) && areMessagesSeen(moment);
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
  const messages = RING_WORDS[lang];
  const ofLegs = shownHops(view, chain, true)
    .filter(({ start, end, stop }) => start === end || stop !== undefined || isSeen(moment, end - start))
    .filter(({ kind }) => VOTING.has(kind) || !hides.includes("logs"));
  const loose = areMessagesSeen(moment) ? looseHops(moment.replay, view) : [];
  const beats = drawsHeartbeats(moment) ? loose.filter(({ kind }) => kind === "check") : [];
  const others = names.includes("appends") ? loose.filter(({ kind }) => kind !== "check") : [];
  const copies = [...ofLegs, ...others].filter(({ kind }) => kind === "copy");
  const wordsOf = (hop: Hop): TokenWords => {
    const legs = legsOf(view).filter((leg) => leg.chain === hop.chain);
    const usual = registerToken(lang, hop, legs);
    if (hop.kind === "ack") return { ...usual, text: messages.acknowledged };
    if (hop.kind === "confirmation") return { ...usual, text: messages.confirmed };
    const isNamed = hop.kind === "copy" && names.includes("appends") && copies.length <= APPENDS_NAMED_UP_TO;
    return isNamed
      ? { ...usual, text: messages.append(usual.text.length <= VALUE_NAMED_UP_TO ? usual.text : "") }
      : usual;
  };
  const isCrowded = ofLegs.length + others.length > WORDED_UP_TO;
  const beat: TokenWords = {
    look: "heartbeat",
    glyph: null,
    text: names.includes("heartbeats") ? messages.heartbeat : "",
  };
  const mismatch: TokenWords = { look: "refusal", glyph: "cross", text: REGISTER_MESSAGES[lang].mismatch };
  return [
    ...ofLegs.map((hop) => (isCrowded || hop.start === hop.end ? hop : { ...hop, words: wordsOf(hop) })),
    ...others.map((hop) => ({ ...hop, words: hop.kind === "mismatch" ? mismatch : wordsOf(hop) })),
    ...beats.map((hop) => ({ ...hop, words: beat })),
  ];
}

/** The messages between members that are on their way, and that no leg stands for. */
function looseHops({ messages, views }: Replay, view: Mirror): Hop[] {
  const origin = views?.origin ?? 0;
  const legs = legsOf(view);
  return messages.flatMap(({ kind: sent, from, to, at, duration, lost }, i): Hop | [] => {
    const kind = KINDS[sent];
    const start = origin + at;
    const stop = lost && ({ why: "lost", at: start + duration / 2 } as const);
    if (kind === undefined || view.at < start || view.at >= (stop?.at ?? start + duration)) return [];
    const isOwn = (leg: Leg): boolean => leg.kind === kind && leg.from === from && leg.to === to && leg.start === start;
    const isRefusal = (reply: ReplayMessage): boolean =>
      reply.kind === "append-refused" && reply.from === to && reply.at === at + duration;
    // An empty append that is accepted only passes on the commit index.
    if (legs.some(isOwn) || (sent === "append" && !messages.some(isRefusal))) return [];
    const ends = { from: { is: "member", id: from }, to: { is: "member", id: to } } as const;
    // The ids of legs are positive.
    return { id: -1 - i, chain: -1, kind, start, end: start + duration, ...ends, ...(stop && { stop }) };
  });
}
