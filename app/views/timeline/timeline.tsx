/** The sandbox's timeline: a lane per process, scene numbers, and a slider for seeking. */
import { scaleLinear } from "d3-scale";
import { type KeyboardEvent, memo, type PointerEvent, useEffect, useMemo, useRef } from "react";
import { type Micros, MS, type RunScene, SECOND } from "../../../engine/index.ts";
import { useMessages } from "../../i18n/store.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { usePlayer, useRunId, useRunState } from "../../playback/live/use.ts";
import { readRunState } from "../../playback/store/run-state.ts";
import { inPast, originOf, showsLayers } from "../../playback/store/selectors.ts";
import { linearAxis } from "../../shared/draw/lanes.ts";
import { usePalette } from "../../shared/ui/palette.ts";
import { throttle } from "../../shared/ui/throttle.ts";
import { useThrottledView } from "../../playback/live/use-throttled.ts";
import { useSize } from "../../shared/ui/use-size.ts";
import { useScenes, useSceneText } from "../panels/scenes/use-scenes.ts";
import { LaneRows } from "../stage/timeline/lane-rows.tsx";
import { hasSameLanes, keptSince, liveLanes, stackLanes } from "./live-lanes.ts";
import { TIMELINE_MESSAGES } from "./messages.ts";
import css from "./timeline.module.css";
import { spanFor, thinned, ticksFor } from "./scale.ts";
import { SceneNumber } from "../stage/timeline/scene-number.tsx";

/** Open bands are drawn this fraction of the span ahead, so that they need not be redrawn on every frame. */
const AHEAD = 1 / 25;
/** During playback, the playhead moves in steps of this many CSS pixels. */
const HEAD_STEP = 3;
/** How often the slider's value is updated for screen readers. */
const ANNOUNCE_MS = 400;
/** A lane that is lower than this, in pixels at a 16 px root font, has no labels. */
const LABELLED_LANE = 15;
/** The whole stack packs its lanes more tightly, and has no scene numbers above them. */
const STACK_LANE = 12.5;

interface Props {
  /** Whether each server has a lane, whatever the run's subject is. */
  readonly showsServers: boolean;
}

export default function Timeline({ showsServers }: Props) {
  const { seconds } = useLanguage();
  const messages = useMessages(TIMELINE_MESSAGES);
  const runId = useRunId();
  const player = usePlayer();
  const [box, size] = useSize();
  const head = useRef<HTMLDivElement>(null);
  const slider = useRef<HTMLDivElement>(null);
  const origin = useRunState(originOf);
  // A story's warm-up is shown only if the user has stepped back into it.
  const from = useRunState(({ view }) => (view.at < origin ? 0 : origin));
  const span = useRunState(({ headAt }) => spanFor(headAt - from));
  const past = useRunState(inPast);
  const { width = 0, height = 0 } = size ?? {};
  const x = useMemo(() => scaleLinear([from, from + span], [0, width]).clamp(true), [from, span, width]);

  useEffect(() => {
    const announce = throttle(ANNOUNCE_MS, (now: number) => {
      const { headAt } = readRunState(runId);
      if (slider.current === null) return;
      const [position, positionMax] = [Math.round((now - from) / MS), Math.round((Math.max(now, headAt) - from) / MS)];
      const value = messages.timelineValue(seconds(now - origin), seconds(headAt - origin));
      // The end can change while the position does not, after switching to another branch.
      if (slider.current.getAttribute("aria-valuetext") === value) return;
      slider.current.setAttribute("aria-valuenow", String(position));
      slider.current.setAttribute("aria-valuemax", String(positionMax));
      slider.current.setAttribute("aria-valuetext", value);
    });
    let drawn = Number.NaN;
    const off = player.onFrame((_view, now) => {
      const at = Math.round(Math.min(x(now), width));
      announce.call(now);
      const step = readRunState(runId).playing ? HEAD_STEP : 1;
      if (head.current === null || Math.abs(at - drawn) < step) return;
      drawn = at;
      head.current.style.transform = `translateX(${at}px)`;
    });
    return () => {
      off();
      announce.cancel();
    };
  }, [player, runId, x, width, messages, seconds, origin, from]);

  const seek = (at: number): void => {
    player.pause();
    void player.seek(Math.min(readRunState(runId).headAt, Math.max(from, Math.round(at))));
  };
  const onPointer = (event: PointerEvent<HTMLDivElement>): void => {
    if (event.type === "pointerdown") {
      if (event.button !== 0) return;
      const scene =
        event.target instanceof HTMLElement ? event.target.closest<HTMLElement>("[data-at]")?.dataset["at"] : undefined;
      if (scene !== undefined) return seek(Number(scene));
      event.currentTarget.setPointerCapture(event.pointerId);
    } else if (!event.currentTarget.hasPointerCapture(event.pointerId)) return;
    const box = event.currentTarget.getBoundingClientRect();
    seek(x.invert(event.clientX - box.left));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const { view, headAt } = readRunState(runId);
    const step = event.shiftKey ? 100 * MS : 10 * MS;
    const to: Readonly<Record<string, number>> = {
      ArrowRight: view.at + step,
      ArrowUp: view.at + step,
      ArrowLeft: view.at - step,
      ArrowDown: view.at - step,
      PageUp: view.at + span / 10,
      PageDown: view.at - span / 10,
      Home: 0,
      End: headAt,
    };
    const at = to[event.key];
    if (at === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    seek(at);
  };

  return (
    <section className={css["timeline"]} aria-label={messages.timelineLabel}>
      <div ref={box} className={css["plot"]}>
        <div
          ref={slider}
          className={css["slider"]}
          role="slider"
          tabIndex={0}
          aria-label={messages.timelineSlider}
          aria-valuemin={0}
          aria-valuemax={0}
          aria-valuenow={0}
          onPointerDown={onPointer}
          onPointerMove={onPointer}
          onKeyDown={onKeyDown}
        >
          {width === 0 ? null : <Lanes {...{ showsServers, width, height, span, x, from }} />}
          <div className={css["window"]}>
            <div ref={head} className={css["head"]} data-past={past ? "" : undefined} />
          </div>
        </div>
      </div>
    </section>
  );
}

interface LanesProps {
  readonly x: (at: Micros) => number;
  readonly width: number;
  readonly showsServers: boolean;
  readonly height: number;
  readonly span: Micros;
  readonly from: Micros;
}

const Lanes = memo(function Lanes({ showsServers, width, height, span, from, x }: LanesProps) {
  const language = useLanguage();
  const { scale } = usePalette();
  const origin = useRunState(originOf);
  const run = useThrottledView("furthest", hasSameLanes);
  const isStack = useRunState(showsLayers);
  const step = span * AHEAD;
  const end = useRunState((state) =>
    state.playing && !inPast(state) ? (Math.ceil(state.headAt / step) + 1) * step : state.headAt,
  );
  const lanes = useMemo(() => {
    const room = Math.floor(height / ((isStack ? STACK_LANE : LABELLED_LANE) * scale));
    const all = isStack ? stackLanes(run, end, language, room) : liveLanes(run, end, language, showsServers);
    const isCrowded = all.length > room;
    return all.map(({ bands, ...lane }) => ({
      ...lane,
      ...(isCrowded && { thin: true }),
      ...thinned(bands, x, width),
    }));
  }, [isStack, showsServers, run, end, language, width, height, scale, x]);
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
