import { useStore } from "zustand";
import { isCaptionDue } from "../../../../engine/replay.ts";
import type { PresentationPlayback, StopPosition } from "../../../playback/replay/controls.ts";
import { captionOf, captionTime, type ReplayState } from "../../../playback/replay/state.ts";
import { useReplayState } from "../../../playback/replay/use.ts";
import { useStoryStrings } from "../../../views/stage/words/messages.ts";
import css from "../frame.module.css";
import { useEmbedStrings } from "../messages.ts";

/** A reader who steps to a scene sees its caption at once, while the run plays up to that moment. */
export function showsCaption(state: ReplayState, { limit }: StopPosition): boolean {
  const shown = state.chapter.scenes[state.scene];
  return shown !== undefined && (limit !== null || isCaptionDue(shown, captionTime(state)));
}

interface Props {
  readonly presentation: PresentationPlayback;
  readonly isSelfHosted: boolean;
}

export function Caption({ presentation, isSelfHosted }: Props) {
  const [{ of }, { authorsCaption }] = [useStoryStrings(), useEmbedStrings()];
  const progress = useStore(presentation.progress);
  const { scenes } = useReplayState(({ chapter }) => chapter);
  const now = useReplayState((state) =>
    showsCaption(state, progress) ? state.chapter.scenes[state.scene] : undefined,
  );
  const currentCaption = useReplayState(captionOf);
  const isLabelled = !isSelfHosted && presentation.story.script.scenes.some(({ moment }) => moment?.isAuthored);
  return (
    <div className={css["caption"]} data-labelled={isLabelled ? "" : undefined}>
      {scenes.map(({ title, text, caption = text }, i) => (
        <p key={i} data-title={of(title)} data-words={of(caption)} />
      ))}
      {scenes.map(({ title, turn }, i) => turn && <p key={i} data-title={of(title)} data-words={of(turn.hint)} />)}
      <p aria-live="polite" aria-atomic>
        {isLabelled && now?.moment?.isAuthored ? <small className={css["author"]}>{authorsCaption}</small> : null}
        <b>{now && of(now.title)}</b> {now && currentCaption && of(currentCaption)}
      </p>
    </div>
  );
}
