/** The slider that seeks through a live run, over whatever its plot draws. */
import { scaleLinear } from "d3-scale";
import { type KeyboardEvent, type PointerEvent, type ReactNode, useEffect, useMemo, useRef } from "react";
import { type Micros, MS } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { earliestOf } from "../../../playback/live/lab-run.ts";
import { usePlayer, useRunId, useRunState } from "../../../playback/live/use.ts";
import { readRunState } from "../../../playback/store/run-state.ts";
import { inPast, originOf } from "../../../playback/store/selectors.ts";
import { throttle } from "../../../shared/ui/throttle.ts";
import { useSize } from "../../../shared/ui/use-size.ts";
import { TIMELINE_MESSAGES } from "./messages.ts";
import { spanFor } from "./scale.ts";
import css from "./timeline.module.css";

/** Open bands are drawn this fraction of the span ahead, so that they need not be redrawn on every frame. */
const AHEAD = 1 / 25;
/** During playback, the playhead moves in steps of this many CSS pixels. */
const HEAD_STEP = 3;
/** How often the slider's value is updated for screen readers. */
const ANNOUNCE_MS = 400;

export interface Plot {
  readonly x: (at: Micros) => number;
  readonly width: number;
  readonly height: number;
  readonly span: Micros;
  readonly from: Micros;
}

interface Props {
  readonly className: string | undefined;
  /** A page may have two, and each region needs a name of its own. */
  readonly label?: string | undefined;
  readonly children: (plot: Plot) => ReactNode;
}

export function Scrubber({ className, label, children }: Props) {
  const { seconds } = useLanguage();
  const messages = useMessages(TIMELINE_MESSAGES);
  const runId = useRunId();
  const player = usePlayer();
  const [box, size] = useSize();
  const head = useRef<HTMLDivElement>(null);
  const slider = useRef<HTMLDivElement>(null);
  const origin = useRunState(originOf);
  // A story's warm-up is shown only if the user has stepped back into it.
  const from = useRunState((state) => (state.view.at < origin ? earliestOf(state) : origin));
  const span = useRunState(({ headAt }) => spanFor(headAt - from));
  const past = useRunState(inPast);
  const { width = 0, height = 0 } = size ?? {};
  const x = useMemo(() => scaleLinear([from, from + span], [0, width]).clamp(true), [from, span, width]);

  useEffect(() => {
    const announce = throttle(ANNOUNCE_MS, (at: number) => {
      const [now, headAt] = [Math.max(from, at), Math.max(from, readRunState(runId).headAt)];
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
    <section className={className} aria-label={label ?? messages.timelineLabel}>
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
          {width === 0 ? null : children({ width, height, span, x, from })}
          <div className={css["window"]}>
            <div ref={head} className={css["head"]} data-past={past ? "" : undefined} />
          </div>
        </div>
      </div>
    </section>
  );
}

/** The time at which open bands end. */
export function useOpenEnd(span: Micros): Micros {
  const step = span * AHEAD;
  return useRunState((state) =>
    state.playing && !inPast(state) ? (Math.ceil(state.headAt / step) + 1) * step : state.headAt,
  );
}
