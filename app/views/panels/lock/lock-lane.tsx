import { useEffect, useRef } from "react";
import type { Micros } from "../../../../engine/index.ts";
import { useText } from "../../../i18n/use-text.ts";
import { letterOf } from "../../../playback/store/lock-facts.ts";
import { useRunState } from "../../../playback/live/use.ts";
import { prepareCanvas } from "../../../shared/ui/canvas.ts";
import { usePalette } from "../../../shared/ui/palette.ts";
import css from "../timeline.module.css";
import { drawHolds } from "./holds-draw.ts";

interface Props {
  readonly width: number;
  readonly end: Micros;
  readonly x: (at: Micros) => number;
}

/** In pixels, at a 16 px root font. */
const ROW = 16;

/** The timeline's lock lane: the actual holder, and below it the clients that wrongly think they hold the lock. */
export function LockLane({ width, end, x }: Props) {
  const text = useText();
  const palette = usePalette();
  const canvas = useRef<HTMLCanvasElement>(null);
  const believed = useRunState(({ furthest }) => furthest.lab?.believed);
  const held = useRunState(({ furthest }) => furthest.lab?.held);
  const row = ROW * palette.scale;
  useEffect(() => {
    const context = canvas.current && prepareCanvas(canvas.current, width, 2 * row);
    if (context === null || believed === undefined || held === undefined) return;
    context.clearRect(0, 0, width, 2 * row);
    drawHolds(
      context,
      { believed, held },
      {
        end,
        x,
        palette,
        top: (_client, isTrue) => (isTrue ? 1 : row + 1),
        height: row - 2,
        words: ({ client, isTrue }) => {
          const id = letterOf(client ?? "");
          return [text(isTrue ? "timeline.holds" : "timeline.thinks", { id }), id];
        },
      },
    );
  }, [believed, held, width, end, x, row, palette, text]);
  return <canvas ref={canvas} className={css["holds"]} style={{ width, height: 2 * row }} />;
}
