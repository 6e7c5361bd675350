import { scaleLinear } from "d3-scale";
import {
  type ComponentType,
  type KeyboardEvent,
  memo,
  type PointerEvent,
  Suspense,
  useContext,
  useEffect,
  useMemo,
  useRef,
} from "react";
import { type LeadershipInterval, type Micros, MS, type PrimarySpan, type RunScene } from "../../../engine/index.ts";
import "../../shared/ui/css.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { usePlayer, useView, useRunState, useRunId } from "../../playback/live/use.ts";
import { inPast, leaderKind, originOf } from "../../playback/store/selectors.ts";
import { readRunState } from "../../playback/store/run-state.ts";
import { throttle } from "../../shared/ui/throttle.ts";
import { usePalette } from "../../shared/ui/palette.ts";
import { useSize } from "../../shared/ui/use-size.ts";
import { LockLane } from "./lock/lock-lane.tsx";
import { OwnLane } from "./own-lane.ts";
import { withProgramNames } from "./note-line.tsx";
import { forksOf, piecesOf } from "./timeline-forks.ts";
import { marksOf, placeMarks } from "./timeline-marks.ts";
import { bandsOf, spanFor, ticksFor } from "./timeline-scale.ts";
import css from "./timeline.module.css";
import { useScenes, useSceneText } from "./scenes/use-scenes.ts";

/** The number of times that the lanes are redrawn while playback crosses the whole span. */
const COARSE = 50;
/** During playback, the playhead moves in steps of this many CSS pixels. */
const HEAD_STEP = 2;
/** How often the slider's value is updated for screen readers. */
const ANNOUNCE_MS = 400;
/** Space for the lanes' names and the last tick label, at a 16 px root font. */
const LEFT = 72;
const RIGHT = 24;

/** The sandbox's timeline: leaders and faults over time, and a slider for seeking. */
export default function Timeline({ Branches }: { readonly Branches: ComponentType<TimelineRowProps> }) {
  const language = useLanguage();
  const { text, seconds } = language;
  const runId = useRunId();
  const player = usePlayer();
  const [box, size] = useSize();
  const head = useRef<HTMLDivElement>(null);
  const slider = useRef<HTMLDivElement>(null);
  const origin = useRunState(originOf);
  // A story's warm-up is shown only if the user has stepped back into it.
  const from = useRunState(({ view }) => (view.at < origin ? 0 : origin));
  // The lanes need only a rough time. The playhead moves outside React, and covers anything drawn ahead of it.
  const span = useRunState((state) => spanFor(state.headAt - from));
  const step = span / COARSE;
  const end = useRunState((state) =>
    state.playing && !inPast(state) ? Math.ceil(state.headAt / step) * step : state.headAt,
  );
  const past = useRunState(inPast);
  const inLab = useView((view) => view.lab !== null);
  const own = useContext(OwnLane);
  const kind = useView(leaderKind);
  const forked = useRunState((state) => state.branches > 0);
  const { scale } = usePalette();
  const left = LEFT * scale;
  const right = RIGHT * scale;
  const width = Math.max(40, (size?.width ?? 0) - left - right);
  const x = useMemo(() => scaleLinear([from, from + span], [0, width]).clamp(true), [from, span, width]);

  useEffect(() => {
    const announce = throttle(ANNOUNCE_MS, (now: number) => {
      const { headAt } = readRunState(runId);
      if (slider.current === null) return;
      const [position, positionMax] = [Math.round((now - from) / MS), Math.round((Math.max(now, headAt) - from) / MS)];
      const value = text("timeline.value", { at: seconds(now - origin), head: seconds(headAt - origin) });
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
  }, [player, runId, x, width, text, seconds, origin, from]);

  const seek = (at: number): void => {
    player.pause();
    void player.seek(Math.min(readRunState(runId).headAt, Math.max(from, Math.round(at))));
  };
  const onPointer = (event: PointerEvent<HTMLDivElement>): void => {
    if (event.type === "pointerdown") {
      if (event.button !== 0) return;
      const scene = event.target instanceof HTMLElement ? event.target.dataset["at"] : undefined;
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
    <section
      ref={box}
      className={css["timeline"]}
      aria-label={text("timeline.label")}
      data-chief={kind}
      style={{ "--left": `${left}px`, "--right": `${right}px` }}
    >
      {kind === "none" ? null : (
        <span className={css["lane"]} data-lane="leader">
          {text(`timeline.lane.${kind}`)}
        </span>
      )}
      <span className={css["lane"]} data-lane="faults">
        {text("timeline.lane.faults")}
      </span>
      {inLab || own ? (
        <span className={css["lane"]} data-lane="lock">
          {text("timeline.lane.lock")}
        </span>
      ) : null}
      <div
        ref={slider}
        className={css["slider"]}
        role="slider"
        tabIndex={0}
        aria-label={text("timeline.slider")}
        aria-valuemin={0}
        aria-valuemax={0}
        aria-valuenow={0}
        onPointerDown={onPointer}
        onPointerMove={onPointer}
        onKeyDown={onKeyDown}
      >
        {size === null ? null : <Lanes {...{ width, span, x, scale, from, end }} />}
        <div ref={head} className={css["head"]} data-now={past ? undefined : ""} />
      </div>
      <Suspense fallback={null}>{forked ? <Branches {...{ x, left, width }} /> : null}</Suspense>
    </section>
  );
}

interface LanesProps {
  readonly width: number;
  readonly span: number;
  readonly from: number;
  /** How far the run has been simulated. */
  readonly end: number;
  readonly scale: number;
  readonly x: (at: number) => number;
}

const Lanes = memo(function Lanes({ width, span, from, end, scale, x }: LanesProps) {
  const language = useLanguage();
  const { text } = language;
  const own = useContext(OwnLane);
  const runId = useRunId();
  const elected = useRunState(({ furthest }) => furthest.leaderships);
  const primaries = useRunState(({ furthest: view }) =>
    leaderKind(view) === "primary" ? (view.lab?.primaries ?? null) : null,
  );
  const alone = useView((view) => leaderKind(view) === "none");
  const leaderships = useMemo(
    () => (primaries === null ? elected : primaries.map(primaryInterval)),
    [elected, primaries],
  );
  const origin = useRunState(originOf);
  const faults = useRunState(({ furthest }) => furthest.faults);
  const landmarks = useRunState(({ furthest }) => furthest.landmarks);
  const held = useRunState(({ furthest }) => furthest.lab?.held);
  const broken = useRunState(({ furthest }) => furthest.violation);
  const members = useRunState(({ furthest }) => furthest.memberIds);
  const forks = alone ? [] : forksOf(faults, members, end).filter((fork) => x(fork.to) - x(fork.from) > 2);
  const bands = bandsOf(leaderships, end, (span / width) * 3)
    .flatMap((band) => piecesOf(band, forks))
    .filter(({ to }) => to > from);
  const ticks = ticksFor(span, width, 90 * scale);
  const digits = span <= 5_000_000 ? 1 : 0;
  const marks = marksOf(language, [...faults.map((note) => withProgramNames(note, runId)), ...landmarks], held).filter(
    ({ at }) => at >= from,
  );
  // Elections go in the leader lane, so that they leave room for the faults' labels.
  const placed = [true, false].flatMap((above) =>
    placeMarks(
      marks.filter(({ kind }) => (kind === "election") === above),
      x,
      width,
      scale,
    ),
  );
  return (
    <div className={css["lanes"]} aria-hidden>
      {alone ? null : <div className={css["run"]} style={{ width: x(end) }} />}
      {forks.map((fork) => (
        <span
          key={fork.from}
          className={css["fork"]}
          data-open={fork.to === end ? "" : undefined}
          style={{ left: x(fork.from), width: x(fork.to) - x(fork.from) }}
        />
      ))}
      {bands.map((band) => {
        const left = x(band.from);
        const wide = Math.max(1, x(band.to) - left - 1);
        return (
          <span
            key={`${band.term} ${band.from}`}
            className={css["reign"]}
            data-term=""
            data-side={band.side}
            data-mixed={band.leader === null ? "" : undefined}
            style={{ "--term": band.term, left, width: wide }}
          >
            {band.leader === null || wide < 34 * scale
              ? null
              : primaries !== null
                ? band.leader
                : text(wide > 84 * scale ? "timeline.reign.long" : "timeline.reign.short", {
                    leader: band.leader,
                    term: band.term,
                  })}
          </span>
        );
      })}
      {placed.map(({ key, kind, left, words, fits }) => (
        <span key={key} className={css["mark"]} data-mark={kind} title={words} style={{ left }}>
          {fits && kind !== "election" ? words : null}
        </span>
      ))}
      {held === undefined ? null : <LockLane {...{ width, end, x }} />}
      {own && <own.Lane x={x} end={end} />}
      {broken === null ? null : <span className={css["breach"]} style={{ left: x(broken.at) }} />}
      <TimelineScenes x={x} scale={scale} />
      {ticks.map((tick) => (
        <span key={tick} className={css["tick"]} style={{ left: x(from + tick) }}>
          {language.seconds(from + tick - origin, digits)}
        </span>
      ))}
    </div>
  );
});

/** Each new primary gets the next colour, like a new term. */
function primaryInterval({ server, from, to }: PrimarySpan, i: number): LeadershipInterval {
  return { leader: server, term: i + 1, from, to };
}

/** A row under the timeline, on the same scale. */
export interface TimelineRowProps {
  readonly x: (at: Micros) => number;
  readonly left: number;
  readonly width: number;
}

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
      data-now={scene === shown.at(-1) ? "" : undefined}
      title={textOf(scene).title}
      style={{ left: x(scene.at) }}
    >
      {scene.n}
    </span>
  ));
}
