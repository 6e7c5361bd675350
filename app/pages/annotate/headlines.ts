/** Finds the moments of a run that deserve a caption, and words them as the live page's headline does. */
import {
  ANNOTATION_LIMITS,
  type Caption,
  type NotableEvent,
  notableEvents,
  RANKS,
} from "../../../engine/api/annotate.ts";
import { inMicros, type Micros } from "../../../engine/index.ts";
import { instantsOf, type Replay } from "../../../engine/api/replay.ts";
import type { Language } from "../../i18n/language.ts";
import { localize } from "../../i18n/messages.ts";
import { shorten } from "../../shared/shorten.ts";
import type { Mirror } from "../../shared/view/mirror.ts";
import { viewAt } from "../../shared/view/replayed.ts";
import type { Headline } from "../../views/picture/headline/rule.ts";
import { stated } from "../../views/picture/headline/stated.ts";
import { LOCK_MESSAGES } from "../../views/stage/lock/messages.ts";
import { freshIncident } from "../../views/picture/replayed-scene.ts";
import { drawnSystemOf } from "../../views/picture/by-system.ts";
import { secondsAt } from "./editor.ts";

export interface Suggestion {
  readonly caption: Caption;
  readonly rank: NotableEvent["rank"];
  /** It has an event's words, and not the headline's. */
  readonly isEvent?: true;
  readonly isOfSite?: boolean;
}

/** In seconds on the story's clock. */
interface Span {
  readonly start: number;
  readonly end: number;
}

/** Each sample builds the picture's model, so a busy run is sampled only at its events. */
const SAMPLES_MAX = 1_500;
const FIRST_DRAFT_MAX = 6;

/** In order of time, and at most one per millisecond. */
export function suggestionsIn(replay: Replay, { start, end }: Span, language: Language): Suggestion[] {
  const span = { from: inMicros(start) - 1, to: inMicros(end) };
  const onClock = (at: Micros): number => Math.min(end, Math.max(start, secondsAt(at)));
  const events = new Map<number, Suggestion>();
  for (const { at, heading, text, highlight, rank, isOfSite = false } of notableEvents(replay, span, SAMPLES_MAX)) {
    const { lang } = language;
    const caption = {
      at: onClock(at),
      heading: shorten(localize(heading, lang), ANNOTATION_LIMITS.heading),
      text: text && textWithinLimit(localize(text, lang)),
      highlight,
    };
    const event: Suggestion = { caption, rank, isEvent: true, isOfSite };
    const rival = events.get(caption.at);
    if (rival === undefined || byRank(event, rival) <= 0) events.set(caption.at, event);
  }
  // Without every instant's view, a headline could describe an earlier moment.
  if (replay.views?.hasHops !== true) return [...events.values()];
  const changes = [...instantsOf(replay), ...replay.account.events.map(({ at }) => at)];
  const fine = new Set(changes.filter((at) => span.from < at && at <= span.to).map(onClock));
  const times = new Set([start, ...events.keys(), ...(fine.size > SAMPLES_MAX ? [] : fine), end]);
  let before = { title: "", wording: "" };
  return [...times]
    .toSorted((a, b) => a - b)
    .flatMap((at) => {
      const view = viewAt(replay, inMicros(at));
      const headline = headlineOf(view, language);
      const event = events.get(at);
      const wording = headline.title === before.title ? before.wording : newsIn(view, language);
      const isNews = wording !== before.wording;
      before = { title: headline.title, wording };
      const suggestion = isNews ? suggestionOf(at, headline, event, language) : null;
      // The headline leaves out the crash of a follower, and a write to Raft. It does follow a lock's routine.
      const isLeftOut = event !== undefined && (event.rank !== "routine" || replay.lab === undefined);
      return suggestion ?? (isLeftOut ? event : []);
    });
}

/** The part of a headline that has to change for a new suggestion. */
function newsIn(view: Mirror, language: Language): string {
  // The digits and dots of a host name would be taken for a count and for the end of a sentence.
  const { title, topic } = headlineOf(withoutNames(view), language);
  // A headline that only counts, such as the votes that are missing, is suggested once.
  const counted = title.replaceAll(/\b\d+\b/g, "");
  // A lock's state is the same news with and without its queue, which a member's fault moves into the title.
  return topic === "lock" ? counted.replace(/[.。].*/, "") : counted;
}

const withoutNames = (view: Mirror): Mirror => ({ ...view, topology: { ...view.topology, names: {} } });

const textWithinLimit = (text: string): string | undefined => (text.length > ANNOTATION_LIMITS.text ? undefined : text);

function headlineOf(view: Mirror, language: Language): Headline {
  const { stack, headline } = drawnSystemOf(view);
  const incident = freshIncident(view, language)?.write ?? null;
  return headline(view, language, { chain: incident === null ? stack(view, language).chain : null, incident });
}

/** Null if the headline is too long for a heading. */
function suggestionOf(
  at: number,
  headline: Headline,
  event: Suggestion | undefined,
  { lang }: Language,
): Suggestion | null {
  const { topic } = headline;
  const { title, detail } = stated({ ...headline, isRunOn: false }, lang);
  if (title.length > ANNOTATION_LIMITS.heading) return null;
  const isFault = event?.rank === "fault";
  const isAlarm = topic === "alarm" || topic === "saved";
  const isStated = event?.isOfSite === true && (title + detail).includes(event.caption.heading);
  // A headline states the effect of a fault, so the text names the fault.
  const text = [isFault && !isStated && event.caption.heading, detail].filter(Boolean).join(LOCK_MESSAGES[lang].space);
  return {
    caption: {
      at,
      heading: title,
      text: textWithinLimit(text),
      highlight: event?.caption.highlight ?? (isAlarm ? "lock" : undefined),
    },
    rank: isFault ? "fault" : isAlarm ? "violation" : topic === "lock" ? "routine" : "change",
  };
}

const byRank = (a: Suggestion, b: Suggestion): number => RANKS.indexOf(a.rank) - RANKS.indexOf(b.rank);

const inOrder = (chosen: Iterable<Suggestion>): Caption[] =>
  Array.from(chosen, ({ caption }) => caption).toSorted((a, b) => a.at - b.at);

/** The decisive suggestions, most important first. Without a fault, any moment may be the point. */
function decisive(all: readonly Suggestion[], poster: number): Suggestion[] {
  const fault = all.findIndex(({ rank }) => rank === "fault");
  const after = fault < 0 ? all : all.slice(fault).filter(({ rank }) => rank !== "routine");
  const outline = [
    all.findLast(({ caption }) => caption.at <= poster),
    after.find(({ rank }) => rank === "violation"),
    all[fault],
    after.findLast(({ rank }) => rank === "change"),
    after.findLast(({ rank }) => rank === "fault"),
    all[fault - 1],
  ];
  return [...new Set([...outline.flatMap((one) => one ?? []), ...after.toSorted(byRank)])];
}

export function mostImportant(all: readonly Suggestion[], poster: number, limit: number): Caption[] {
  return inOrder([...new Set([...decisive(all, poster), ...all.toSorted(byRank)])].slice(0, limit));
}

/** For a run without a fault. No heading is repeated. */
export function firstDraft(all: readonly Suggestion[], poster: number): Caption[] {
  const ranked = decisive(all, poster);
  const headings = ranked.map(({ caption }) => caption.heading);
  return inOrder(ranked.filter(({ caption }, i) => headings.indexOf(caption.heading) === i).slice(0, FIRST_DRAFT_MAX));
}
