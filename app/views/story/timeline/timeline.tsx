/** A story's full timeline: the chapter's lanes, its changes of speed and the playhead. */
import { useMemo } from "react";
import { type Micros, MS, SECOND } from "../../../../engine/index.ts";
import { type TimeScale, type TimeSpan } from "../../../../engine/api/replay.ts";
import { isAsking } from "../../../playback/replay/state.ts";
import { useReplayPlayback, useReplayState } from "../../../playback/replay/use.ts";
import { playbackAxis } from "../../../shared/draw/lanes.ts";
import { formatInstant, formatSpan, useStoryStrings } from "../../stage/words/strings.ts";
import { Lanes } from "./lanes.tsx";
import { Playhead, Slider } from "./playhead.tsx";
import { programLanes } from "./program-lanes.ts";
import { labelRoom } from "./resource-label.ts";
import { SceneMarks } from "./scene-marks.tsx";
import css from "./timeline.module.css";

export function Timeline() {
  const strings = useStoryStrings();
  const timeScale = useReplayState((state) => state.timeScale);
  const { scenes } = useReplayState(({ chapter }) => chapter);
  const timesWith = (digits: number): string[] => scenes.map(({ from }) => formatInstant(strings, from, digits));
  // Scenes may be milliseconds apart, and their times must still differ.
  const digits = [1, 2].find((few) => new Set(timesWith(few)).size === scenes.length) ?? 3;
  const labels = useReplayPlayback().story.script.staging?.labels;
  const replay = useReplayState((state) => state.replay);
  const room = useMemo(
    () => labels && labelRoom(programLanes(replay, strings.lang), labels),
    [replay, strings, labels],
  );
  return (
    <div className={css["chart"]} style={room}>
      <Slider steps={400} />
      <SpeedSegments />
      <Lanes />
      <Playhead waits={useReplayState(isAsking)} />
      <SceneMarks scale={timeScale} times={timesWith(digits)} />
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
