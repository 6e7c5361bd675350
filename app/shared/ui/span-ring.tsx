import { type SVGProps, useEffect, useRef } from "react";
import { writeText } from "./write-text.ts";
import css from "./span-ring.module.css";

/** Inside a drawing it wants its place and size; on a page the style sheet gives them. */
type Place = Pick<SVGProps<SVGSVGElement>, "x" | "y" | "width" | "height">;

/** Tells of each frame, and the instant that it shows. */
interface Frames {
  onFrame(listener: (view: unknown, now: number) => void): () => void;
}

interface Props extends Place {
  readonly frames: Frames;
  /** Microseconds. */
  readonly from: number;
  readonly until: number;
}

const RADIUS = 10;
const AROUND = 2 * Math.PI * RADIUS;

/** Seconds; whole minutes where they would not fit. */
function spanWords(seconds: number): string {
  return seconds > 999 ? `${Math.ceil(seconds / 60)}m` : String(Math.ceil(seconds));
}

/** What is left of a lease, a session or a lock's own time: a ring that drains, and the time inside. */
export function SpanRing({ frames, from, until, ...place }: Props) {
  const arc = useRef<SVGCircleElement>(null);
  const figure = useRef<SVGTextElement>(null);
  useEffect(() => {
    let shown = "";
    let drawn = -1;
    return frames.onFrame((_view, now) => {
      const left = Math.max(0, until - now);
      const part = Math.round(Math.min(1, left / Math.max(1, until - from)) * AROUND * 2) / 2;
      if (part !== drawn) {
        drawn = part;
        arc.current?.setAttribute("stroke-dasharray", `${part} ${AROUND}`);
      }
      const words = spanWords(left / 1_000_000);
      if (words === shown || figure.current === null) return;
      shown = words;
      writeText(figure.current, words);
      figure.current.toggleAttribute("data-long", words.length > 2);
    });
  }, [frames, from, until]);
  return (
    <svg className={css["ring"]} viewBox="0 0 26 26" aria-hidden {...place}>
      <circle className={css["track"]} cx="13" cy="13" r={RADIUS} />
      <circle ref={arc} className={css["left"]} cx="13" cy="13" r={RADIUS} transform="rotate(-90 13 13)" />
      <text ref={figure} x="13" y="13">
        {" "}
      </text>
    </svg>
  );
}
