/** The sandbox's timeline: a lane per process, scene numbers, and a slider for seeking. */
import { memo, useMemo } from "react";
import { type RunScene, SECOND } from "../../../../engine/index.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { useRunState } from "../../../playback/live/use.ts";
import { originOf, showsLayers } from "../../../playback/store/selectors.ts";
import { linearAxis } from "../../../shared/draw/lanes.ts";
import { usePalette } from "../../../shared/ui/palette.ts";
import { useThrottledView } from "../../../playback/live/use-throttled.ts";
import { useScenes, useSceneText } from "../panels/scenes/use-scenes.ts";
import { LaneRows } from "../../stage/timeline/lane-rows.tsx";
import { hasSameLanes, keptSince, liveLanes, stackLanes } from "./live-lanes.ts";
import { TIMELINE_MESSAGES } from "./messages.ts";
import css from "./timeline.module.css";
import { thinned, ticksFor } from "./scale.ts";
import { type Plot, Scrubber, useOpenEnd } from "./scrubber.tsx";
import { SceneNumber } from "../../stage/timeline/scene-number.tsx";

/** A lane that is lower than this, in pixels at a 16 px root font, has no labels. */
const LABELLED_LANE = 15;
/** The whole stack packs its lanes more tightly, and has no scene numbers above them. */
const STACK_LANE = 12.5;

export default function Timeline() {
  const label = TIMELINE_MESSAGES[useLanguage().lang].timelineLanes;
  return (
    <Scrubber className={css["timeline"]} label={label}>
      {(plot) => <Lanes {...plot} />}
    </Scrubber>
  );
}

const Lanes = memo(function Lanes({ width, height, span, from, x }: Plot) {
  const language = useLanguage();
  const { scale } = usePalette();
  const origin = useRunState(originOf);
  const run = useThrottledView("furthest", hasSameLanes);
  const isStack = useRunState(showsLayers);
  const end = useOpenEnd(span);
  const lanes = useMemo(() => {
    const room = Math.floor(height / ((isStack ? STACK_LANE : LABELLED_LANE) * scale));
    const all = isStack ? stackLanes(run, end, language, room) : liveLanes(run, end, language);
    const isCrowded = all.length > room;
    return all.map(({ bands, ...lane }) => ({
      ...lane,
      ...(isCrowded && { thin: true }),
      ...thinned(bands, x, width),
    }));
  }, [isStack, run, end, language, width, height, scale, x]);
  const dropped = useMemo(() => x(keptSince(run)), [x, run]);
  const { timelineDropped } = TIMELINE_MESSAGES[language.lang];
  const ticks = ticksFor(span, width, 90 * scale);
  return (
    <div aria-hidden>
      <LaneRows lanes={lanes} axis={linearAxis({ from, to: from + span }, 0, 100)} />
      {dropped > 0 && (
        <div className={css["dropped"]} style={{ width: dropped }} title={timelineDropped}>
          <span>{timelineDropped}</span>
        </div>
      )}
      {run.violation === null ? null : <span className={css["violation"]} style={{ left: x(run.violation.at) }} />}
      {isStack ? null : <TimelineScenes x={x} scale={scale} />}
      {ticks.map((tick) => (
        <span key={tick} className={css["tick"]} style={{ left: x(from + tick) }}>
          {language.seconds(from + tick - origin, span <= 5 * SECOND ? 1 : 0)}
        </span>
      ))}
    </div>
  );
});

/** In pixels, at a 16 px root font. */
const DISC_ROOM = 22;

/** Scene numbers on the timeline. If they overlap, the current scene wins, then faults, then the latest. */
function TimelineScenes({ x, scale }: { readonly x: (at: number) => number; readonly scale: number }) {
  const { shown, all } = useScenes();
  const textOf = useSceneText();
  const drawn: RunScene[] = [];
  for (const scene of [...shown.slice(-1), ...all.filter(({ means }) => means === "harm"), ...all.toReversed()])
    if (drawn.every(({ at }) => Math.abs(x(at) - x(scene.at)) >= DISC_ROOM * scale)) drawn.push(scene);
  return drawn.map((scene) => (
    <span
      key={scene.n}
      className={css["scene"]}
      data-at={scene.at}
      title={textOf(scene).title}
      style={{ left: x(scene.at) }}
    >
      <SceneNumber n={scene.n} present={scene === shown.at(-1)} />
    </span>
  ));
}
