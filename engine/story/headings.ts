/**
 * Chooses a story's title and a chapter's heading. A title may state an outcome, so after a user action it is shown
 * only if that outcome still occurs in the run.
 */
import type { Micros } from "../base/units.ts";
import { type SceneClaim, violatedAt, witnessedAt } from "./claims.ts";
import type { Replay } from "./replay.ts";
import type { Localized, StoryScript } from "./story.ts";

export interface Headings {
  /** The story's title, or its topic. */
  readonly title: Localized;
  /** The chapter's heading, or the story's topic. The first chapter's heading is the title. */
  readonly heading: Localized;
}

/** @param to the end of the chapter that begins with scene `first` */
export function headingsOf(script: StoryScript, first: number, replay: Replay, to: Micros): Headings {
  const holds = (claims: readonly SceneClaim[]): boolean =>
    witnessedAt(claims, replay, { from: 0, to }) !== null &&
    violatedAt(claims, replay, { from: 0, to: to + 1 }) === null;
  // An unchanged run keeps its title, which may announce the outcome of a turn.
  const checked = (text: Localized, claims: readonly SceneClaim[]): Localized =>
    replay.userActions.length === 0 || holds(claims) ? text : topicOf(script);
  const title = checked(script.title, script.titleClaims);
  const chapterStart = script.scenes[first]?.chapter;
  return {
    title,
    heading: chapterStart === undefined ? title : checked(chapterStart.heading, chapterStart.headingClaims),
  };
}

function topicOf({ topic: [english, chinese] }: StoryScript): Localized {
  // An identifier, such as pg_advisory_lock, keeps its spelling.
  return [english.replace(/^[a-z](?=[a-z]*\b)/, (letter) => letter.toUpperCase()), chinese];
}
