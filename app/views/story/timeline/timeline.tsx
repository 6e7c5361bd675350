/** The time of a story: the play button, the true instant, and the whole chapter with the playhead on it. */
import { SECOND } from "../../../../engine/index.ts";
import { lengthOf, segmentAt } from "../../../../engine/replay.ts";
import { isAsking } from "../../../playback/replay/state.ts";
import { useReplayFrame, useReplayPlayback, useReplayState } from "../../../playback/replay/use.ts";
import { Icon } from "../../../shared/ui/icon.tsx";
import WhySuggestion from "../../why-button/suggestion.tsx";
import { Disc } from "../disc.tsx";
import { instantWords, useWords } from "../strings.ts";
import { Lanes } from "./lanes.tsx";
import { SpeedSegments } from "./speed-segments.tsx";
import css from "./timeline.module.css";

export function Timeline() {
  const words = useWords();
  return (
    <section className={css["time"]} aria-label={words.time}>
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
  const words = useWords();
  const player = useReplayPlayback();
  const playing = useReplayState((state) => state.playing);
  const opens = useReplayState((state) => state.playing && state.opening !== null);
  const straight = useReplayState((state) => state.straight.length > 0);
  const { from, to, lasts, bend } = useReplayState(({ timeScale, playbackTime }) => segmentAt(timeScale, playbackTime));
  // As many digits as change slowly enough to be read.
  const shown = useReplayState(({ at }) => instantWords(words, at, to - from < (lasts * SECOND) / 5 ? 3 : 1));
  return (
    <div className={css["transport"]}>
      <button
        type="button"
        className={css["play"]}
        aria-label={playing ? words.pause : words.play}
        aria-keyshortcuts="Space"
        onClick={() => player.toggle()}
      >
        <Icon name={playing ? "pause" : "play"} />
      </button>
      <b role="timer">{shown}</b>
      {opens ? <span>{words.howCome}</span> : <span data-bend={bend}>{bend === null ? null : words.bends[bend]}</span>}
      {straight ? (
        <button type="button" className={css["again"]} onClick={() => player.straighten([])}>
          {words.bendAgain}
        </button>
      ) : null}
      <WhySuggestion />
    </div>
  );
}

const SLIDER_STEPS = 400;

function Slider() {
  const words = useWords();
  const player = useReplayPlayback();
  const length = useReplayState(({ timeScale }) => lengthOf(timeScale));
  const step = useReplayState(({ playbackTime }) => Math.round((SLIDER_STEPS * playbackTime) / length));
  return (
    <input
      type="range"
      className={css["slider"]}
      max={SLIDER_STEPS}
      value={step}
      aria-label={words.shownMoment}
      aria-valuetext={instantWords(words, player.state.at, 3)}
      onChange={({ target }) => {
        player.pause();
        player.scrub((target.valueAsNumber / SLIDER_STEPS) * length);
      }}
    />
  );
}

/** What lies ahead of it is paler; while the run waits for the reader, nothing lies ahead. */
function Playhead() {
  const words = useWords();
  const { playbackTime, timeScale } = useReplayFrame();
  const waits = useReplayState(isAsking);
  return (
    <div className={css["window"]} aria-hidden>
      <div
        className={css["ahead"]}
        data-waits={waits ? "" : undefined}
        style={{ translate: `${(100 * playbackTime) / lengthOf(timeScale)}%` }}
      >
        {waits ? words.upToYou : null}
      </div>
    </div>
  );
}

function SceneMarks() {
  const words = useWords();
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
            aria-label={words.scene(first + i + 1, words.of(title))}
            onClick={() => void player.show(i)}
          >
            <Disc n={first + i + 1} present={i === now} />
          </button>
          <small>
            {instantWords(words, from, player.story.script.speed < 0.025 ? 3 : player.story.script.speed < 1 ? 2 : 1)}
          </small>
        </div>
      ))}
    </div>
  );
}
