/** The playhead and its invisible slider. Both lie over the lanes, on the story page and in embeds and talks. */
import { lengthOf } from "../../../../engine/replay.ts";
import { useReplayPlayback, useReplayState } from "../../../playback/replay/use.ts";
import { formatInstant, useStoryStrings } from "../../stage/words/strings.ts";
import css from "./playhead.module.css";

export function Slider({ steps }: { readonly steps: number }) {
  const strings = useStoryStrings();
  const player = useReplayPlayback();
  const length = useReplayState(({ timeScale }) => lengthOf(timeScale));
  const step = useReplayState(({ playbackTime }) => Math.round((steps * playbackTime) / length));
  return (
    <input
      type="range"
      className={css["slider"]}
      max={steps}
      value={step}
      aria-label={strings.shownMoment}
      aria-valuetext={formatInstant(strings, player.state.at, 3)}
      onChange={({ target }) => {
        player.pause();
        player.scrub((target.valueAsNumber / steps) * length);
      }}
    />
  );
}

/** Dims the timeline after the playhead, or hides it while the story waits for the reader. */
export function Playhead({ waits = false }: { readonly waits?: boolean }) {
  const strings = useStoryStrings();
  const passed = useReplayState(({ playbackTime, timeScale }) => playbackTime / lengthOf(timeScale));
  return (
    <div className={css["window"]} aria-hidden>
      <div className={css["ahead"]} data-waits={waits ? "" : undefined} style={{ translate: `${100 * passed}%` }}>
        {waits ? <span style={{ width: `${100 - 100 * passed}%` }}>{strings.upToYou}</span> : null}
      </div>
    </div>
  );
}
