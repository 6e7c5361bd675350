import { hasAuthorsWords } from "../../../engine/api/annotate.ts";
import type { StoryBundle } from "../../playback/playback.ts";
import type { TalkStrings } from "./messages.ts";

/**
 * Who wrote a slide's words. A link can open a talk at any slide, so each slide of somebody's story says so.
 *
 * @param isAuthored whether the author wrote this slide's caption
 */
export function bylineOf(bundle: StoryBundle | undefined, isAuthored: boolean, strings: TalkStrings): string | null {
  if (bundle?.isSelfHosted) return strings.credit;
  if (bundle?.caseId !== undefined) return null;
  if (isAuthored) return strings.authored;
  return hasAuthorsWords(bundle?.own?.story) ? strings.authoredStory : null;
}
