/** Draws each story's images: posters of its key moment for embeds, and its verdict for link previews. */
import { present, SECOND } from "../../../engine/index.ts";
import type { RunOutcome } from "../../../engine/outcomes.ts";
import { caseImage } from "../../features/export/case.ts";
import { clipOf, imageAt } from "../../features/export/clip.ts";
import { type ImageFrame, NARROW, WIDE } from "../../features/export/draw/frame.ts";
import type { Appearance } from "../../features/export/draw/style.ts";
import { describeEnding, isCase, termOf, titleOf } from "./entry.ts";
import { type CatalogStrings, CHINESE, ENGLISH } from "./messages.tsx";
import { withSharedStyles } from "./shared-styles.ts";

/** The path is relative to the site's root. */
type SvgFile = [path: string, svg: string];

export function postersOf(outcome: RunOutcome): SvgFile[] {
  return [ENGLISH, CHINESE].flatMap((strings) =>
    (["light", "dark"] as const).flatMap((theme) =>
      [WIDE, NARROW].map(
        (frame): SvgFile => [
          `/story/${outcome.id}/poster.${strings.sandbox.lang}.${theme}${frame.isNarrow ? ".narrow" : ""}.svg`,
          withSharedStyles(draw(outcome, "poster", strings, theme, frame)),
        ],
      ),
    ),
  );
}

export const previewPath = ({ id }: Pick<RunOutcome, "id">, { sandbox }: CatalogStrings): string =>
  `story/${id}/preview.${sandbox.lang}.png`;

/** The build converts these to PNG, because link previews do not support SVG. */
export function previewsOf(outcome: RunOutcome): SvgFile[] {
  return [ENGLISH, CHINESE].map((strings) => [
    `/${previewPath(outcome, strings)}`,
    draw(outcome, "verdict", strings, "light", WIDE),
  ]);
}

export function verdictOf(outcome: RunOutcome, strings: CatalogStrings): string {
  if (isCase(outcome)) return `${termOf(outcome, strings)} → ${describeEnding(outcome.ending, strings).verdict}`;
  return strings.of(present(outcome.chapters[0]?.scenes.at(-1), "a scene").title);
}

function draw(
  outcome: RunOutcome,
  moment: "poster" | "verdict",
  strings: CatalogStrings,
  theme: Appearance["theme"],
  frame: ImageFrame,
): string {
  const appearance = { lang: strings.sandbox.lang, theme };
  if (isCase(outcome))
    return caseImage(
      outcome,
      { title: titleOf(outcome, strings), caption: verdictOf(outcome, strings) },
      appearance,
      frame,
    );
  const { script, replay, chapters } = outcome;
  const chapter = present(chapters[0], "a chapter");
  const at = moment === "poster" ? Math.min(chapter.to, script.poster * SECOND) : chapter.to;
  return imageAt(clipOf(script, replay, chapter), at, appearance, frame);
}
