/** A story's timeline: the play button, the simulated time, and the chapter's lanes with the playhead. */
import { SECOND } from "../../../../engine/index.ts";
import { lengthOf, segmentAt } from "../../../../engine/replay.ts";
import { isAsking } from "../../../playback/replay/state.ts";
import { useReplayFrame, useReplayPlayback, useReplayState } from "../../../playback/replay/use.ts";
import { Icon } from "../../../shared/ui/icon.tsx";
import WhySuggestion from "../../why-button/suggestion.tsx";
import { SceneNumber } from "../disc.tsx";
import { formatInstant, useStoryStrings } from "../strings.ts";
import { Lanes } from "./lanes.tsx";
import { SpeedSegments } from "./speed-segments.tsx";
import css from "./timeline.module.css";

export function Timeline() {
  const strings = useStoryStrings();
  return (
    <section className={css["time"]} aria-label={strings.time}>
      <Transport />
      <div className={css["chart"]}>
        <Slider />
        <SpeedSegments />
        <Lanes />
        <Playhead />
        <SceneMarks />
      </div>
    </section>
  );
}

function Transport() {
  const strings = useStoryStrings();
  const player = useReplayPlayback();
  const playing = useReplayState((state) => state.playing);
  const opens = useReplayState((state) => state.playing && state.opening !== null);
  const straight = useReplayState((state) => state.straight.length > 0);
  const { from, to, lasts, bend } = useReplayState(({ timeScale, playbackTime }) => segmentAt(timeScale, playbackTime));
  // Show only the digits that change slowly enough to read.
  const shown = useReplayState(({ at }) => formatInstant(strings, at, to - from < (lasts * SECOND) / 5 ? 3 : 1));
  return (
    <div className={css["transport"]}>
      <button
        type="button"
        className={css["play"]}
        aria-label={playing ? strings.pause : strings.play}
        aria-keyshortcuts="Space"
        onClick={() => player.toggle()}
      >
        <Icon name={playing ? "pause" : "play"} />
      </button>
      <b role="timer">{shown}</b>
      {opens ? (
        <span>{strings.howCome}</span>
      ) : (
        <span data-bend={bend}>{bend === null ? null : strings.bends[bend]}</span>
      )}
      {straight ? (
        <button type="button" className={css["again"]} onClick={() => player.straighten([])}>
          {strings.bendAgain}
        </button>
      ) : null}
      <WhySuggestion />
    </div>
  );
}

const SLIDER_STEPS = 400;

function Slider() {
  const strings = useStoryStrings();
  const player = useReplayPlayback();
  const length = useReplayState(({ timeScale }) => lengthOf(timeScale));
  const step = useReplayState(({ playbackTime }) => Math.round((SLIDER_STEPS * playbackTime) / length));
  return (
    <input
      type="range"
      className={css["slider"]}
      max={SLIDER_STEPS}
      value={step}
      aria-label={strings.shownMoment}
      aria-valuetext={formatInstant(strings, player.state.at, 3)}
      onChange={({ target }) => {
        player.pause();
        player.scrub((target.valueAsNumber / SLIDER_STEPS) * length);
      }}
    />
  );
}

/** Dims the timeline after the playhead, or hides it while the story waits for the reader. */
function Playhead() {
  const strings = useStoryStrings();
  const { playbackTime, timeScale } = useReplayFrame();
  const waits = useReplayState(isAsking);
  return (
    <div className={css["window"]} aria-hidden>
      <div
        className={css["ahead"]}
        data-waits={waits ? "" : undefined}
        style={{ translate: `${(100 * playbackTime) / lengthOf(timeScale)}%` }}
      >
        {waits ? strings.upToYou : null}
      </div>
    </div>
  );
}

function SceneMarks() {
  const strings = useStoryStrings();
  const player = useReplayPlayback();
  const { first, scenes } = useReplayState(({ chapter }) => chapter);
  const timeScale = useReplayState((state) => state.timeScale);
  const now = useReplayState(({ scene }) => scene);
  return (
    <div className={css["marks"]}>
      {scenes.map(({ index, from, title }, i) => (
        <div
          key={`${index} ${from}`}
          style={{ width: `${(100 * lengthOf(timeScale.filter(({ scene }) => scene === i))) / lengthOf(timeScale)}%` }}
        >
          <button
            type="button"
            tabIndex={-1}
            aria-label={strings.scene(first + i + 1, strings.of(title))}
            onClick={() => void player.show(i)}
          >
            <SceneNumber n={first + i + 1} present={i === now} />
          </button>
          <small>
            {formatInstant(
              strings,
              from,
              player.story.script.speed < 0.025 ? 3 : player.story.script.speed < 1 ? 2 : 1,
            )}
          </small>
        </div>
      ))}
    </div>
  );
}
