/** The playhead and its invisible slider. Both lie over the lanes, on the story page and in embeds and talks. */
import { lengthOf, type TimeScale } from "../../../../engine/api/replay.ts";
import type { ReplayState } from "../../../playback/replay/state.ts";
import { useReplayPlayback, useReplayState } from "../../../playback/replay/use.ts";
import { formatInstant, useStoryStrings } from "../../stage/words/strings.ts";
import { rescaled } from "./even-scale.ts";
import css from "./playhead.module.css";

interface Props {
  /** The time scale that the timeline is drawn in. Default: that of playback. */
  readonly scale?: TimeScale;
}

function partPassed({ playbackTime, timeScale }: ReplayState, scale: TimeScale = timeScale): number {
  return rescaled(playbackTime, timeScale, scale) / lengthOf(scale);
}

export function Slider({ steps, scale }: Props & { readonly steps: number }) {
  const strings = useStoryStrings();
  const player = useReplayPlayback();
  const timeScale = useReplayState((state) => state.timeScale);
  const drawn = scale ?? timeScale;
  const step = useReplayState((state) => Math.round(steps * partPassed(state, scale)));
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
        player.scrub(rescaled((target.valueAsNumber / steps) * lengthOf(drawn), drawn, timeScale));
      }}
    />
  );
}

/** Dims the timeline after the playhead, or hides it while the story waits for the reader. */
export function Playhead({ waits = false, scale }: Props & { readonly waits?: boolean }) {
  const strings = useStoryStrings();
  const passed = useReplayState((state) => partPassed(state, scale));
  return (
    <div className={css["window"]} aria-hidden>
      <div className={css["ahead"]} data-waits={waits ? "" : undefined} style={{ translate: `${100 * passed}%` }}>
        {waits ? <span style={{ width: `${100 - 100 * passed}%` }}>{strings.upToYou}</span> : null}
      </div>
    </div>
  );
}
