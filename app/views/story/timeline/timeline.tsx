/** The time of a story: the play button, the true instant, and the whole chapter with the playhead on it. */
import { SECOND } from "../../../../engine/index.ts";
import { lengthOf, stretchAt } from "../../../../engine/replay.ts";
import { Icon } from "../../../shared/ui/icon.tsx";
import { Disc } from "../disc.tsx";
import { isAsking } from "../../../playback/replay/replay-player.ts";
import { useMoment, useNarrator, useTelling } from "../../../playback/replay/use.ts";
import { instantWords, useWords } from "../strings.ts";
import { WhyOffer } from "../../../pages/story/why-offer.tsx";
import { Bends } from "./speed-segments.tsx";
import { Lanes } from "./lanes.tsx";
import css from "./timeline.module.css";

export function Timeline() {
  const words = useWords();
  return (
    <section className={css["time"]} aria-label={words.time}>
      <Transport />
      <div className={css["chart"]}>
        <Slider />
        <Bends />
        <Lanes />
        <Playhead />
        <SceneMarks />
      </div>
    </section>
  );
}

function Transport() {
  const words = useWords();
  const narrator = useNarrator();
  const playing = useTelling((telling) => telling.playing);
  const opens = useTelling((telling) => telling.playing && telling.opening !== null);
  const straight = useTelling((telling) => telling.straight.length > 0);
  const { from, to, lasts, bend } = useTelling(({ ruler, watched }) => stretchAt(ruler, watched));
  // As many digits as change slowly enough to be read.
  const shown = useTelling(({ at }) => instantWords(words, at, to - from < (lasts * SECOND) / 5 ? 3 : 1));
  return (
    <div className={css["transport"]}>
      <button
        type="button"
        className={css["play"]}
        aria-label={playing ? words.pause : words.play}
        aria-keyshortcuts="Space"
        onClick={() => narrator.toggle()}
      >
        <Icon name={playing ? "pause" : "play"} />
      </button>
      <b role="timer">{shown}</b>
      {opens ? <span>{words.howCome}</span> : <span data-bend={bend}>{bend === null ? null : words.bends[bend]}</span>}
      {straight ? (
        <button type="button" className={css["again"]} onClick={() => narrator.straighten([])}>
          {words.bendAgain}
        </button>
      ) : null}
      <WhyOffer />
    </div>
  );
}

const SLIDER_STEPS = 400;

function Slider() {
  const words = useWords();
  const narrator = useNarrator();
  const length = useTelling(({ ruler }) => lengthOf(ruler));
  const step = useTelling(({ watched }) => Math.round((SLIDER_STEPS * watched) / length));
  return (
    <input
      type="range"
      className={css["slider"]}
      max={SLIDER_STEPS}
      value={step}
      aria-label={words.shownMoment}
      aria-valuetext={instantWords(words, narrator.state.at, 3)}
      onChange={({ target }) => {
        narrator.pause();
        narrator.seek((target.valueAsNumber / SLIDER_STEPS) * length);
      }}
    />
  );
}

/** What lies ahead of it is paler; while the run waits for the reader, nothing lies ahead. */
function Playhead() {
  const words = useWords();
  const { watched, ruler } = useMoment();
  const waits = useTelling(isAsking);
  return (
    <div className={css["window"]} aria-hidden>
      <div
        className={css["ahead"]}
        data-waits={waits ? "" : undefined}
        style={{ translate: `${(100 * watched) / lengthOf(ruler)}%` }}
      >
        {waits ? words.upToYou : null}
      </div>
    </div>
  );
}

function SceneMarks() {
  const words = useWords();
  const narrator = useNarrator();
  const { first, scenes } = useTelling(({ chapter }) => chapter);
  const ruler = useTelling((telling) => telling.ruler);
  const now = useTelling(({ scene }) => scene);
  return (
    <div className={css["marks"]}>
      {scenes.map(({ index, from, title }, i) => (
        <div
          key={`${index} ${from}`}
          style={{ width: `${(100 * lengthOf(ruler.filter(({ scene }) => scene === i))) / lengthOf(ruler)}%` }}
        >
          <button
            type="button"
            tabIndex={-1}
            aria-label={words.scene(first + i + 1, words.of(title))}
            onClick={() => void narrator.show(i)}
          >
            <Disc n={first + i + 1} present={i === now} />
          </button>
          <small>
            {instantWords(
              words,
              from,
              narrator.story.script.speed < 0.025 ? 3 : narrator.story.script.speed < 1 ? 2 : 1,
            )}
          </small>
        </div>
      ))}
    </div>
  );
}
