/** What the pages say of one story or case. */
import type { CaseOutcome, Ending, Outcome, StoryOutcome } from "../../../engine/outcomes.ts";
import { lengthOf, timeScaleOf } from "../../../engine/replay.ts";
import { programName, variantName } from "../../views/panels/lab/names.ts";
import type { Words } from "./words.tsx";

export const isStory = (outcome: Outcome): outcome is StoryOutcome => "script" in outcome;
export const isCase = (outcome: Outcome): outcome is CaseOutcome => !isStory(outcome);

const keyOf = ({ id, program }: Outcome): string => `${program === null ? "story" : "labstory"}.${id}`;

export function titleOf(outcome: Outcome, words: Words): string {
  return isStory(outcome) ? words.of(outcome.script.title) : (words.sandbox.find(keyOf(outcome)) ?? outcome.id);
}

export function textOf(outcome: Outcome, words: Words): string {
  if (isCase(outcome)) return words.sandbox.find(`${keyOf(outcome)}.about`) ?? "";
  return scenesOf(outcome)
    .slice(0, 4)
    .map(({ title }) => words.of(title))
    .join(" ")
    .replaceAll(/(?<=[。？]) /g, "");
}

/** A story's topic, or the system or lock program of a case. */
export function termOf(outcome: Outcome, words: Words): string {
  const { program } = outcome;
  if (isStory(outcome)) return words.of(outcome.script.term);
  if (program === null) return "Raft";
  const { lock, variant } = program;
  const isInTitle = titleOf(outcome, words).includes(variantName(words.sandbox, lock, variant));
  return (isInTitle && words.sandbox.find(`lab.system.${lock}`)) || programName(words.sandbox, lock, variant);
}

/** The catalogue lists a story under its topic, with its title as the subtitle. A case's title is its topic. */
export const headingOf = (outcome: Outcome, words: Words): string =>
  (isStory(outcome) ? termOf : titleOf)(outcome, words);
export const subtitleOf = (outcome: Outcome, words: Words): string =>
  (isStory(outcome) ? titleOf : termOf)(outcome, words);

/** What a story is found by besides its row: its scenes, and its words in the sandbox. */
export function moreOf(story: StoryOutcome, words: Words): string[] {
  const { sandbox, of } = words;
  return [
    ...scenesOf(story).flatMap((scene) => [of(scene.title), of(scene.words)]),
    ...["", ".about"].flatMap((part) => sandbox.find(keyOf(story) + part) ?? []),
  ];
}

export function scenesOf({ chapters }: StoryOutcome) {
  return chapters.flatMap(({ scenes }) => scenes).filter(({ index }) => index !== null);
}

export function minutesOf({ chapters, script }: StoryOutcome): number {
  const seconds = chapters.reduce((sum, chapter) => sum + lengthOf(timeScaleOf(chapter, script.speed)), 0);
  return Math.max(1, Math.round(seconds / 60));
}

export function toneOf(ending: Ending): "well" | "wrong" {
  if (ending.is === "finished") return ending.count === ending.of ? "well" : "wrong";
  const good: readonly Ending["is"][] = ["no-harm", "in-turn", "fenced", "all-found", "counted"];
  return good.includes(ending.is) ? "well" : "wrong";
}

export function endingWords(
  ending: Ending,
  { endings }: Pick<Words, "endings">,
): { readonly verdict: string; readonly more: string } {
  const say = endings[ending.is] as (of: Ending) => ReturnType<(typeof endings)["no-harm"]>;
  const [verdict, ...more] = say(ending);
  return { verdict, more: more.filter(Boolean).join(" · ") };
}
