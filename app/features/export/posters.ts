/** A built-in story's images. The build draws them for the site, and the page draws them again for a downloaded kit. */
import { inMicros } from "../../../engine/index.ts";
import type { CaseOutcome, StoryOutcome } from "../../../engine/api/catalogue.ts";
import type { Chapter } from "../../../engine/api/replay.ts";
import type { Lang } from "../../i18n/lang.ts";
import { posterPath } from "../../shared/url/opening.ts";
import { caseImage } from "./case.ts";
import { clipOf, imageAt, uncaptionedClip, STILL_SECONDS } from "./clip.ts";
import { type FrameText, type ImageFrame, NARROW, WIDE } from "../../views/image/frame.ts";
import type { Appearance } from "../../views/image/style.ts";
import { withSharedStyles } from "./shared-styles.ts";

interface CasePoster extends Pick<CaseOutcome, "account" | "endsAt" | "opening"> {
  readonly text: Readonly<Record<Lang, FrameText>>;
}

export type PosterSubject = CasePoster | (Pick<StoryOutcome, "script" | "replay"> & { readonly chapter: Chapter });

/**
 * The site has no replay of a case, nor of a story after its reader's turn. The build packs those posters' subjects into
 * this player file, by their ids.
 */
export const POSTER_SUBJECTS_PATH = "stories/posters.js";

interface Look extends Appearance {
  readonly frame: ImageFrame;
}

const LOOKS: readonly Look[] = (["en", "zh-CN"] as const).flatMap((lang) =>
  (["light", "dark"] as const).flatMap((theme) => [WIDE, NARROW].map((frame) => ({ lang, theme, frame }))),
);

const pathOf = (id: string, look: Look): string => posterPath(id, look, look.frame.isNarrow);

export const posterPaths = (id: string): string[] => LOOKS.map((look) => pathOf(id, look));

export function drawPosters(id: string, subject: PosterSubject): [path: string, svg: string][] {
  return LOOKS.map((look) => [pathOf(id, look), withSharedStyles(drawMoment(subject, "poster", look))]);
}

/** A case is drawn as its opening or as the lanes of its whole run, so its two moments look the same. */
export function drawMoment(
  subject: PosterSubject,
  moment: "poster" | "verdict",
  { frame, ...appearance }: Look,
): string {
  if ("text" in subject) {
    const text = subject.text[appearance.lang];
    if (subject.opening === undefined) return caseImage(subject, text, appearance, frame);
    const { replay, at } = subject.opening;
    return imageAt(
      uncaptionedClip([text.title, text.title], replay, { from: 0, to: at }, STILL_SECONDS),
      at,
      appearance,
      frame,
    );
  }
  const { script, replay, chapter } = subject;
  const at = moment === "poster" ? Math.min(chapter.to, inMicros(script.poster)) : chapter.to;
  return imageAt(clipOf(script, replay, chapter), at, appearance, frame);
}
