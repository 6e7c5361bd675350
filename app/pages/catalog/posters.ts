/** The pictures beside a story's page: posters of its best moment for embeds, and its verdict for previews in a chat. */
import { present, SECOND } from "../../../engine/index.ts";
import type { Outcome } from "../../../engine/outcomes.ts";
import { pictureOfCase } from "../../features/export/case.ts";
import { type Frame, NARROW, WIDE } from "../../features/export/draw/frame.ts";
import type { Looks } from "../../features/export/draw/pen.ts";
import { pictureAt, sceneryOf } from "../../features/export/scenery.ts";
import { endingWords, isCase, termOf, titleOf } from "./entry.ts";
import { CHINESE, ENGLISH, type Words } from "./words.tsx";

/** A path from the site's root, and SVG. */
type Drawn = [path: string, svg: string];

export function postersOf(outcome: Outcome): Drawn[] {
  return [ENGLISH, CHINESE].flatMap((words) =>
    (["light", "dark"] as const).flatMap((theme) =>
      [WIDE, NARROW].map(
        (frame): Drawn => [
          `/story/${outcome.id}/poster.${words.sandbox.lang}.${theme}${frame.isNarrow ? ".narrow" : ""}.svg`,
          draw(outcome, "poster", words, theme, frame),
        ],
      ),
    ),
  );
}

export const previewPath = ({ id }: Outcome, { sandbox }: Words): string => `story/${id}/preview.${sandbox.lang}.png`;

/** The build makes PNG of them: chats take no SVG. */
export function previewsOf(outcome: Outcome): Drawn[] {
  return [ENGLISH, CHINESE].map((words) => [
    `/${previewPath(outcome, words)}`,
    draw(outcome, "verdict", words, "light", WIDE),
  ]);
}

export function verdictOf(outcome: Outcome, words: Words): string {
  if (isCase(outcome)) return `${termOf(outcome, words)} → ${endingWords(outcome.ending, words).verdict}`;
  return words.of(present(outcome.chapters[0]?.scenes.at(-1), "a scene").title);
}

function draw(
  outcome: Outcome,
  moment: "poster" | "verdict",
  words: Words,
  theme: Looks["theme"],
  frame: Frame,
): string {
  const looks = { lang: words.sandbox.lang, theme };
  if (isCase(outcome))
    return pictureOfCase(outcome, { title: titleOf(outcome, words), caption: verdictOf(outcome, words) }, looks, frame);
  const { script, seen, chapters } = outcome;
  const chapter = present(chapters[0], "a chapter");
  const at = moment === "poster" ? Math.min(chapter.to, script.poster * SECOND) : chapter.to;
  return pictureAt(sceneryOf(script, seen.replay, chapter), at, looks, frame);
}
