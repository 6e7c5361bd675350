/** The title, topic and description of a story (which has scenes) or a case (which has none). */
import type { CaseOutcome, RunOutcome, StoryEnding, StoryOutcome } from "../../../engine/api/catalogue.ts";
import { lengthOf, timeScaleOf } from "../../../engine/api/replay.ts";
import { programName, variantName } from "../../views/live/panels/lab/names.ts";
import type { CatalogStrings } from "./messages.tsx";

export const isStory = (outcome: RunOutcome): outcome is StoryOutcome => "script" in outcome;
export const isCase = (outcome: RunOutcome): outcome is CaseOutcome => !isStory(outcome);

const keyOf = ({ id, program }: RunOutcome): string => `${program === null ? "story" : "labstory"}.${id}`;

export function titleOf(outcome: RunOutcome, strings: CatalogStrings): string {
  return isStory(outcome) ? strings.of(outcome.script.title) : (strings.sandbox.find(keyOf(outcome)) ?? outcome.id);
}

export function textOf(outcome: RunOutcome, strings: CatalogStrings): string {
  if (isCase(outcome)) return strings.sandbox.find(`${keyOf(outcome)}.about`) ?? "";
  return scenesOf(outcome)
    .slice(0, 4)
    .map(({ title }) => strings.of(title))
    .join(" ")
    .replaceAll(/(?<=[。？]) /g, "");
}

/** A story's topic, or the system or lock program of a case. */
export function termOf(outcome: RunOutcome, strings: CatalogStrings): string {
  const { program } = outcome;
  if (isStory(outcome)) return strings.of(outcome.script.topic);
  if (program === null) return "Raft";
  const { lock, variant } = program;
  const isInTitle = titleOf(outcome, strings).includes(variantName(strings.sandbox, lock, variant));
  return (isInTitle && strings.sandbox.find(`lab.system.${lock}`)) || programName(strings.sandbox, lock, variant);
}

/** The catalogue lists a story under its topic, with its title as the subtitle. A case's title is its topic. */
export const headingOf = (outcome: RunOutcome, strings: CatalogStrings): string =>
  (isStory(outcome) ? termOf : titleOf)(outcome, strings);
export const subtitleOf = (outcome: RunOutcome, strings: CatalogStrings): string =>
  (isStory(outcome) ? titleOf : termOf)(outcome, strings);

/**
 * Extra words for the search index, from the story's scenes and its description in the sandbox. They are distinct and
 * sorted, and leave out the shortest, to keep the list within its size limit.
 */
export function extraSearchText(story: StoryOutcome, strings: CatalogStrings): string[] {
  const { sandbox, of } = strings;
  const text = [
    ...scenesOf(story).flatMap((scene) => [of(scene.title), of(scene.text)]),
    ...["", ".about"].flatMap((part) => sandbox.find(keyOf(story) + part) ?? []),
  ].join(" ");
  const words = Array.from(new Intl.Segmenter("zh", { granularity: "word" }).segment(text))
    .filter(({ segment, isWordLike }) => isWordLike && /.{5}|[A-Z]{3}|\d.\d|\p{Script=Han}./u.test(segment))
    .map(({ segment }) => segment.toLowerCase());
  // The search finds a word by its beginning, so the longer form stands for both.
  const isCovered = (word: string): boolean =>
    words.some((other) => other !== word && other.replace(/(?:ing|e?d|e?s)$/, "") === word);
  return [...new Set(words)].filter((word) => !isCovered(word)).sort();
}

export function scenesOf({ chapters }: StoryOutcome) {
  return chapters.flatMap(({ scenes }) => scenes).filter(({ index }) => index !== null);
}

export function minutesOf({ chapters, script }: StoryOutcome): number {
  const seconds = chapters.reduce(
    (sum, chapter) => sum + lengthOf(timeScaleOf(chapter, script.speed, { asks: true })),
    0,
  );
  return Math.max(1, Math.round(seconds / 60));
}

export function toneOf(ending: StoryEnding): "well" | "wrong" {
  if (ending.is === "finished") return ending.count === ending.of ? "well" : "wrong";
  const good: readonly StoryEnding["is"][] = ["no-harm", "in-turn", "fenced", "all-found", "counted"];
  return good.includes(ending.is) ? "well" : "wrong";
}

export function describeEnding(
  ending: StoryEnding,
  { endings }: Pick<CatalogStrings, "endings">,
): { readonly verdict: string; readonly more: string } {
  const render = endings[ending.is] as (of: StoryEnding) => ReturnType<(typeof endings)["no-harm"]>;
  const [verdict, ...more] = render(ending);
  return { verdict, more: more.filter(Boolean).join(" · ") };
}
