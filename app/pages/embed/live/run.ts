/** Finds the run that an embed's options name, and its title, without starting an engine. */
import { nearestId, type RunSpec } from "../../../../engine/index.ts";
import { CASES } from "virtual:cases";
import { NARRATED_STORIES } from "virtual:stories";
import type { CaseOutcome } from "../../../../engine/api/catalogue.ts";
import { languageOf } from "../../../i18n/language.ts";
import { defineMessages, oneLine } from "../../../i18n/messages.ts";
import { FIRST_LOCK_STORY, FIRST_SPEC } from "../../../playback/live/subjects.ts";
import { specOf } from "../../../playback/live/open-url.ts";
import type { SharedRun } from "../../../shared/link/link.ts";
import type { StoryStrings } from "../../../views/stage/words/strings.ts";
import { EN } from "../../learn/en.ts";
import { describeEnding } from "../../learn/entry.ts";
import { ZH } from "../../learn/zh.ts";
import { MESSAGES } from "../messages.ts";
import type { EmbedOptions } from "../options.ts";

const CATALOG_MESSAGES = defineMessages({ en: EN, zh: ZH });

export interface EmbedRun {
  readonly story: string | undefined;
  /** Used if there is no story. */
  readonly spec: RunSpec;
  readonly outcome: CaseOutcome | null;
}

/** @returns null if the options name an unknown story */
export async function embedRunOf(options: EmbedOptions): Promise<EmbedRun | null> {
  const linked =
    options.link === undefined ? null : (await import("../../../shared/link/link.ts")).decodeLink(options.link);
  if (linked?.ok) return { story: await writtenStoryIn(linked.value), spec: linked.value.spec, outcome: null };
  const { story = options.sandbox === "locks" ? FIRST_LOCK_STORY : undefined } = options;
  if (story !== undefined && !CASES.has(story) && NARRATED_STORIES.every(({ id }) => id !== story)) return null;
  return { story, spec: specOf(options, FIRST_SPEC.seed), outcome: JSON.parse(CASES.get(story ?? "") ?? "null") };
}

async function writtenStoryIn({ view, spec, commands }: SharedRun): Promise<string | undefined> {
  if (view.story === undefined) return undefined;
  const { isAsWritten, storyNamed } = await import("../../../playback/live/stories.ts");
  const story = storyNamed(view.story);
  return story !== undefined && isAsWritten(story, spec, commands) ? story.id : undefined;
}

/** @param isEdited the user has changed the run since it was opened */
export function describeRun(
  { spec: { seed, config }, outcome, ...subject }: EmbedRun,
  strings: StoryStrings,
  isEdited = false,
) {
  const story = isEdited ? undefined : subject.story;
  const { find } = languageOf(strings.lang);
  const ofCase = (part: string): string | null => find(`labstory.${story}${part}`) ?? find(`story.${story}${part}`);
  const scriptTitle = NARRATED_STORIES.find(({ id }) => id === story)?.title;
  const system = find(`lab.system.${config.lab?.system}`) ?? (config.system === "etcd" ? "etcd" : "Raft");
  const ending = outcome && describeEnding(outcome.ending, CATALOG_MESSAGES[strings.lang]);
  return {
    title: scriptTitle
      ? oneLine(strings.of(scriptTitle))
      : (ofCase("") ?? MESSAGES[strings.lang].cluster(system, config.lab?.servers ?? config.members, seed)),
    about: ofCase(".about") ?? "",
    verdict: ending && [ending.verdict, ending.more].filter(Boolean).join(" · "),
  };
}

export const nearestStory = (given: string): string | undefined =>
  nearestId(given, [...NARRATED_STORIES.map(({ id }) => id), ...CASES.keys()]);
