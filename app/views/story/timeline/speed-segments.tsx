/** The time axis. It marks the segments that play slower or faster than the rest, and its ticks crowd where time is hurried. */
import { type Micros, MS, SECOND } from "../../../../engine/index.ts";
import type { Span, TimeScale } from "../../../../engine/replay.ts";
import { useReplayPlayback, useReplayState } from "../../../playback/replay/use.ts";
import { playbackAxis } from "../../../shared/draw/lanes.ts";
import { formatSpan, useStoryStrings } from "../strings.ts";
import css from "./timeline.module.css";

interface SpeedChange extends Span {
  readonly bend: "slow" | "fast";
  /** The start times of its segments. */
  readonly parts: readonly Micros[];
}

export function SpeedSegments() {
  const strings = useStoryStrings();
  const player = useReplayPlayback();
  const timeScale = useReplayState((state) => state.timeScale);
  const chapter = useReplayState((state) => state.chapter);
  const bends = speedChangesOf(timeScale);
  const axis = playbackAxis(timeScale, 0, 100);
  const ticks = ({ from, to }: Span, every: Micros, length: number): string =>
    Array.from(
      { length: Math.ceil(to / every) - Math.ceil(from / every) },
      (_, i) => (Math.ceil(from / every) + i) * every,
    )
      .map((at) => `M${axis.xOf(at)} 0v${length}`)
      .join("");
  return (
    <>
      {bends.map((one) => (
        <div
          key={one.from}
          className={css["bend"]}
          data-bend={one.bend}
          style={{ left: `${axis.xOf(one.from)}%`, width: `${axis.xOf(one.to) - axis.xOf(one.from)}%` }}
        >
          <button
            type="button"
            title={strings.straighten}
            aria-label={`${strings.bends[one.bend]} ${formatSpan(strings, one.to - one.from)}`}
            onClick={() => player.straighten(one.parts)}
          >
            <span>{strings.bends[one.bend]}</span> <small>{formatSpan(strings, one.to - one.from)}</small>
          </button>
        </div>
      ))}
      <svg className={css["ticks"]} viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden>
        <path d={ticks(chapter, player.story.script.speed * SECOND, 1)} />
        <path d={bends.map((one) => (one.bend === "slow" ? ticks(one, 10 * MS, 0.6) : "")).join("")} data-fine="" />
      </svg>
    </>
  );
}

/** Merges adjacent segments that change the speed in the same direction. */
function speedChangesOf(timeScale: TimeScale): SpeedChange[] {
  const bends: SpeedChange[] = [];
  for (const { from, to, bend } of timeScale) {
    const last = bends.at(-1);
    if (last?.to === from && last.bend === bend)
      bends[bends.length - 1] = { ...last, to, parts: [...last.parts, from] };
    else if (bend !== null) bends.push({ from, to, bend, parts: [from] });
  }
  return bends;
}
