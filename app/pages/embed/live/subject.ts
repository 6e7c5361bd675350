/** What is known of a run before it runs, and what the frame calls it. */
import { CASES } from "virtual:cases";
import { COURSE } from "virtual:course";
import type { RunSpec } from "../../../../engine/index.ts";
import type { CaseOutcome } from "../../../../engine/outcomes.ts";
import { languageOf } from "../../../i18n/language.ts";
import { defineMessages, oneLine } from "../../../i18n/messages.ts";
import { FIRST_SPEC } from "../../../playback/live/first-spec.ts";
import { specOf } from "../../../playback/live/open-url.ts";
import { FIRST_LOCK_STORY } from "../../../playback/live/subjects.ts";
import type { SharedRun } from "../../../shared/link/link.ts";
import type { Words } from "../../../views/story/strings.ts";
import { EN } from "../../catalog/en.ts";
import { endingWords } from "../../catalog/entry.ts";
import { ZH } from "../../catalog/zh.ts";
import { MESSAGES } from "../messages.ts";
import type { EmbedOptions } from "../options.ts";

const CATALOG_MESSAGES = defineMessages({ en: EN, zh: ZH });

export interface Subject {
  /** Only if the run is that story as written. */
  readonly story: string | undefined;
  /** Of a run that has no story. */
  readonly spec: RunSpec;
  /** Of a case that runs as it is written. */
  readonly outcome: CaseOutcome | null;
}

/** Null when it names a story that there is not. */
export async function subjectOf(asked: EmbedOptions): Promise<Subject | null> {
  const linked =
    asked.link === undefined ? null : (await import("../../../shared/link/link.ts")).decodeLink(asked.link);
  if (linked?.ok) return { story: await writtenStoryIn(linked.value), spec: linked.value.spec, outcome: null };
  const { story = asked.sandbox === "locks" ? FIRST_LOCK_STORY : undefined } = asked;
  if (story !== undefined && !CASES.has(story) && COURSE.every(({ id }) => id !== story)) return null;
  return { story, spec: specOf(asked, FIRST_SPEC.seed), outcome: JSON.parse(CASES.get(story ?? "") ?? "null") };
}

async function writtenStoryIn({ view, spec, commands }: SharedRun): Promise<string | undefined> {
  if (view.story === undefined) return undefined;
  const { isAsWritten, storyNamed } = await import("../../../playback/live/stories.ts");
  const story = storyNamed(view.story);
  return story !== undefined && isAsWritten(story, spec, commands) ? story.id : undefined;
}

/** @param isEdited the user has changed the run since it was opened */
export function wordsOf({ spec: { seed, config }, outcome, ...subject }: Subject, words: Words, isEdited = false) {
  const story = isEdited ? undefined : subject.story;
  const { find } = languageOf(words.lang);
  const ofCase = (part: string): string | null => find(`labstory.${story}${part}`) ?? find(`story.${story}${part}`);
  const told = COURSE.find(({ id }) => id === story)?.title;
  const system = find(`lab.system.${config.lab?.system}`) ?? (config.system === "etcd" ? "etcd" : "Raft");
  const ending = outcome && endingWords(outcome.ending, CATALOG_MESSAGES[words.lang]);
  return {
    title: told
      ? oneLine(words.of(told))
      : (ofCase("") ?? MESSAGES[words.lang].cluster(system, config.lab?.servers ?? config.members, seed)),
    about: ofCase(".about") ?? "",
    verdict: ending && [ending.verdict, ending.more].filter(Boolean).join(" · "),
  };
}
