import { ANNOTATION_LIMITS, type Caption } from "../../../engine/api/annotate.ts";
import { type Episode, incidentDraft, type Subject } from "../../../engine/api/postmortem.ts";
import { SECOND } from "../../../engine/index.ts";
import type { Lang } from "../../i18n/lang.ts";
import { inLang } from "../../i18n/messages.ts";
import { shorten } from "../../shared/shorten.ts";

/** In seconds on the story's clock. */
export interface FirstDraft {
  readonly title: string;
  readonly start: number;
  readonly end: number;
  readonly captions: readonly Caption[];
}

/** The incident's first draft in one language, within a story's limits. */
export function firstDraftOf(episode: Episode, subject: Subject, lang: Lang): FirstDraft {
  const { title, from, to, captions } = incidentDraft(episode, subject);
  return {
    title: shorten(inLang(title, lang), ANNOTATION_LIMITS.title),
    start: from / SECOND,
    end: to / SECOND,
    captions: captions.map((caption) => {
      const text = caption.text && wholeSentences(inLang(caption.text, lang), lang);
      const heading = shorten(inLang(caption.title, lang), ANNOTATION_LIMITS.heading);
      return { at: caption.at / SECOND, heading, ...(text && { text }) };
    }),
  };
}

/** The most important sentences come first. */
function wholeSentences(text: string, lang: Lang): string {
  const ends = [...new Intl.Segmenter(lang, { granularity: "sentence" }).segment(text)].map(
    ({ index, segment }) => index + segment.length,
  );
  return text.slice(0, ends.findLast((end) => end <= ANNOTATION_LIMITS.text) ?? 0).trimEnd();
}
