import type { Language } from "../../../../i18n/language.ts";
import { isOver, requestScenes } from "../../../../playback/store/request-scenes.ts";
import type { RunState } from "../../../../playback/store/run-state.ts";
import { accountFor } from "../../../../shared/view/facts.ts";
import { noteText } from "../../../picture/headline/note-text.ts";

/** The latest event of the console's open request, if playback is slow enough for it to be read. */
export function requestProgress(
  language: Language,
  { view, playing, speed }: Pick<RunState, "view" | "playing" | "speed">,
): string | null {
  const scenes = !playing || speed === "auto" || Number(speed) < 0.1 ? requestScenes(view.scenes) : [];
  const last = scenes.at(-1);
  // The words are in the present tense, so a request that is stuck must not keep them.
  const isCurrent = last !== undefined && view.at - last.at < view.timing.tick * view.timing.electionTicks;
  return isCurrent && !isOver(scenes) ? noteText(last, accountFor(view), language).title : null;
}
