import { memo, type PointerEvent, useEffect, useMemo, useRef, useState } from "react";
import type { LabView } from "../../../../engine/index.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { usePlayer, useRunState } from "../../../playback/live/use.ts";
import { originOf } from "../../../playback/store/selectors.ts";
import { readRunState } from "../../../playback/store/run-state.ts";
import { prepareCanvas } from "../../../shared/ui/canvas.ts";
import { usePalette } from "../../../shared/ui/palette.ts";
import { useSize } from "../../../shared/ui/use-size.ts";
import { letterOf } from "../../../playback/store/lock-facts.ts";
import { spanFor } from "../../timeline/scale.ts";
import { drawGantt, type GanttFacts, ganttHeight, instantAt, lanesOf } from "./gantt-draw.ts";
import css from "./lock.module.css";

/** The chart's maximum height, at a 16 px root font. */
const ROOM = 290;

function sameHolds(a: LabView, b: LabView): boolean {
  return a.believed === b.believed && a.held === b.held && a.overlaps === b.overlaps;
}

/** A Gantt chart of the clients that thought they held the lock, and those that did. */
export const Gantt = memo(function Gantt(lab: GanttFacts) {
  const { text, seconds } = useLanguage();
  const origin = useRunState(originOf);
  const player = usePlayer();
  const palette = usePalette();
  const [box, size] = useSize();
  const canvas = useRef<HTMLCanvasElement>(null);
  const [pointed, setPointed] = useState<number | null>(null);
  const span = useRunState((state) => Math.max(10_000_000, spanFor(state.headAt - origin)));
  const width = size?.width ?? 0;
  const range = useMemo(() => ({ from: origin, to: origin + span }), [origin, span]);
  const lanes = useRunState(({ furthest }) => lanesOf(furthest.lab ?? lab).length);
  const height = ganttHeight(lanes, ROOM, palette.scale);

  useEffect(() => {
    if (canvas.current === null || width === 0) return undefined;
    const context = prepareCanvas(canvas.current, width, height);
    if (context === null) return undefined;
    let drawn: LabView | null = null;
    let drawnX = "";
    return player.onFrame((_view, now) => {
      const { furthest } = readRunState(player.runId);
      if (furthest.lab === null) return;
      const x = [now, furthest.at].map((at) => Math.round((at / (range.to - range.from)) * width)).join();
      if (x === drawnX && drawn !== null && sameHolds(furthest.lab, drawn)) return;
      drawn = furthest.lab;
      drawnX = x;
      drawGantt(context, ROOM, { lab: furthest.lab, now, end: furthest.at, ...range, width, palette });
    });
  }, [player, palette, width, height, range]);

  const onPointer = (event: PointerEvent<HTMLCanvasElement>): void => {
    const area = event.currentTarget.getBoundingClientRect();
    setPointed(instantAt(event.clientX - area.left, { ...range, width, palette }));
  };
  const go = (): void => {
    if (pointed === null) return;
    player.pause();
    void player.seek(pointed);
  };
  const descriptions = lab.overlaps.map(({ first, second, from, to: end }) =>
    text("lock.overlap.description", {
      first: letterOf(first),
      second: letterOf(second),
      from: seconds(from - origin, 1),
      to: end === null ? text("lock.now") : seconds(end - origin, 1),
    }),
  );
  return (
    <section role="group" className={css["gantt"]} aria-label={text("lock.gantt")}>
      <h3>
        {text("lock.believes")} <small>{text("lock.over")}</small>
      </h3>
      <div ref={box}>
        <canvas
          ref={canvas}
          style={{ width: "100%", height }}
          role="img"
          aria-label={descriptions.length === 0 ? text("lock.overlap.none") : descriptions.join("; ")}
          onPointerMove={onPointer}
          onPointerLeave={() => setPointed(null)}
          onClick={go}
        />
      </div>
    </section>
  );
});
