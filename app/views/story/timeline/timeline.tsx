/** A story's timeline: the play button, the simulated time, and the chapter's lanes with the playhead. */
import { type Micros, MS, SECOND } from "../../../../engine/index.ts";
import { lengthOf, segmentAt, type TimeScale, type TimeSpan } from "../../../../engine/replay.ts";
import { isAsking } from "../../../playback/replay/state.ts";
import { useReplayPlayback, useReplayState } from "../../../playback/replay/use.ts";
import { playbackAxis } from "../../../shared/draw/lanes.ts";
import { Icon } from "../../../shared/ui/icon.tsx";
import WhySuggestion from "../../why-button/suggestion.tsx";
import { formatInstant, formatSpan, useStoryStrings } from "../../stage/words/strings.ts";
import { SceneNumber } from "../../stage/timeline/scene-number.tsx";
import { Lanes } from "./lanes.tsx";
import { Playhead, Slider } from "./playhead.tsx";
import css from "./timeline.module.css";

export function Timeline() {
  const strings = useStoryStrings();
  return (
    <section className={css["time"]} aria-label={strings.time}>
      <Transport />
      <div className={css["chart"]}>
        <Slider steps={400} />
        <SpeedSegments />
        <Lanes />
        <Playhead waits={useReplayState(isAsking)} />
        <SceneMarks />
      </div>
    </section>
  );
}

function Transport() {
  const strings = useStoryStrings();
  const player = useReplayPlayback();
  const playing = useReplayState((state) => state.playing);
  const opens = useReplayState((state) => state.playing && state.posterAge !== null);
  const hasNormalSpeed = useReplayState((state) => state.atBaseSpeed.length > 0);
  const { from, to, lasts, speedChange } = useReplayState(({ timeScale, playbackTime }) =>
    segmentAt(timeScale, playbackTime),
  );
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
        <span data-speed={speedChange}>{speedChange === null ? null : strings.speedChanges[speedChange]}</span>
      )}
      {hasNormalSpeed ? (
        <button type="button" className={css["again"]} onClick={() => player.setBaseSpeed([])}>
          {strings.bendAgain}
        </button>
      ) : null}
      <WhySuggestion />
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

interface SpeedChange extends TimeSpan {
  readonly kind: "slow" | "fast";
  /** The start times of its segments. */
  readonly parts: readonly Micros[];
}

/** The time axis. It marks the segments that play slower or faster than the rest, and its ticks crowd where time is hurried. */
function SpeedSegments() {
  const strings = useStoryStrings();
  const player = useReplayPlayback();
  const timeScale = useReplayState((state) => state.timeScale);
  const chapter = useReplayState((state) => state.chapter);
  const changes = speedChangesOf(timeScale);
  const axis = playbackAxis(timeScale, 0, 100);
  const ticks = ({ from, to }: TimeSpan, every: Micros, length: number): string =>
    Array.from(
      { length: Math.ceil(to / every) - Math.ceil(from / every) },
      (_, i) => (Math.ceil(from / every) + i) * every,
    )
      .map((at) => `M${axis.xOf(at)} 0v${length}`)
      .join("");
  return (
    <>
      {changes.map((one) => (
        <div
          key={one.from}
          className={css["speedChange"]}
          data-speed={one.kind}
          style={{ left: `${axis.xOf(one.from)}%`, width: `${axis.xOf(one.to) - axis.xOf(one.from)}%` }}
        >
          <button
            type="button"
            title={strings.setBaseSpeed}
            aria-label={`${strings.speedChanges[one.kind]} ${formatSpan(strings, one.to - one.from)}`}
            onClick={() => player.setBaseSpeed(one.parts)}
          >
            <span>{strings.speedChanges[one.kind]}</span> <small>{formatSpan(strings, one.to - one.from)}</small>
          </button>
        </div>
      ))}
      <svg className={css["ticks"]} viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden>
        <path d={ticks(chapter, player.story.script.speed * SECOND, 1)} />
        <path d={changes.map((one) => (one.kind === "slow" ? ticks(one, 10 * MS, 0.6) : "")).join("")} data-fine="" />
      </svg>
    </>
  );
}

/** Merges adjacent segments that change the speed in the same direction. */
function speedChangesOf(timeScale: TimeScale): SpeedChange[] {
  const speedChanges: SpeedChange[] = [];
  for (const { from, to, speedChange } of timeScale) {
    const last = speedChanges.at(-1);
    if (last?.to === from && last.kind === speedChange)
      speedChanges[speedChanges.length - 1] = { ...last, to, parts: [...last.parts, from] };
    else if (speedChange !== null) speedChanges.push({ from, to, kind: speedChange, parts: [from] });
  }
  return speedChanges;
}
