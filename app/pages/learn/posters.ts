/** Draws each story's images: its posters for embeds, its verdict for link previews, and an essential's first frame. */
import { present } from "../../../engine/index.ts";
import { ESSENTIALS, type RunOutcome } from "../../../engine/api/catalogue.ts";
import { clipOf } from "../../features/export/clip.ts";
import { WIDE } from "../../views/image/frame.ts";
import { drawOpenings } from "../../features/export/openings.ts";
import { POSTER_SUBJECTS_PATH, drawMoment, drawPosters, type PosterSubject } from "../../features/export/posters.ts";
import { playerFileOf } from "../../shared/player/files.ts";
import { packText } from "../../shared/player/packed.ts";
import { describeEnding, isCase, termOf, titleOf } from "./entry.ts";
import { type CatalogStrings, CHINESE, ENGLISH } from "./messages.tsx";

/** The path is relative to the site's root. */
type SvgFile = [path: string, svg: string];

export function postersOf(outcome: RunOutcome): SvgFile[] {
  const { id } = outcome;
  const subject = subjectOf(outcome);
  const isEssential = "script" in subject && ESSENTIALS.includes(id);
  const openings = isEssential ? drawOpenings(id, clipOf(subject.script, subject.replay, subject.chapter)) : [];
  return [...drawPosters(id, subject), ...openings].map(([path, svg]) => [`/${path}`, svg]);
}

export async function posterSubjectsFile(outcomes: readonly RunOutcome[]): Promise<[path: string, script: string]> {
  const lacksReplay = (outcome: RunOutcome): boolean =>
    isCase(outcome) || outcome.chapters[0]?.scenes.some(({ turn }) => turn !== undefined) === true;
  const subjects = Object.fromEntries(outcomes.filter(lacksReplay).map((outcome) => [outcome.id, subjectOf(outcome)]));
  return [`/${POSTER_SUBJECTS_PATH}`, playerFileOf(POSTER_SUBJECTS_PATH, await packText(JSON.stringify(subjects)))];
}

export const previewPath = ({ id }: Pick<RunOutcome, "id">, { sandbox }: CatalogStrings): string =>
  `story/${id}/preview.${sandbox.lang}.png`;

/** The build converts these to PNG, because link previews do not support SVG. */
export function previewsOf(outcome: RunOutcome): SvgFile[] {
  return [ENGLISH, CHINESE].map((strings) => [
    `/${previewPath(outcome, strings)}`,
    drawMoment(subjectOf(outcome), "verdict", { lang: strings.sandbox.lang, theme: "light", frame: WIDE }),
  ]);
}

export function verdictOf(outcome: RunOutcome, strings: CatalogStrings): string {
  if (isCase(outcome)) return `${termOf(outcome, strings)} → ${describeEnding(outcome.ending, strings).verdict}`;
  return strings.of(present(outcome.chapters[0]?.scenes.at(-1), "a scene").title);
}

function subjectOf(outcome: RunOutcome): PosterSubject {
  if (!isCase(outcome))
    return { script: outcome.script, replay: outcome.replay, chapter: present(outcome.chapters[0], "a chapter") };
  const textIn = (strings: CatalogStrings) => ({
    title: titleOf(outcome, strings),
    caption: verdictOf(outcome, strings),
  });
  return {
    // A poster shows only the lanes, which need no events.
    account: { ...outcome.account, events: [] },
    endsAt: outcome.endsAt,
    ...(outcome.opening && { opening: outcome.opening }),
    text: { en: textIn(ENGLISH), "zh-CN": textIn(CHINESE) },
  };
}
