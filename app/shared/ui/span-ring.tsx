import { type SVGProps, useEffect, useRef } from "react";
import { writeText } from "./write-text.ts";
import css from "./span-ring.module.css";

/** Needed inside an SVG. In HTML, the style sheet sets the size. */
type Place = Pick<SVGProps<SVGSVGElement>, "x" | "y" | "width" | "height">;

/** Reports the simulated time of each animation frame. */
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

/** Formats whole seconds, or minutes if the seconds would not fit. */
function formatSpan(seconds: number): string {
  return seconds > 999 ? `${Math.ceil(seconds / 60)}m` : String(Math.ceil(seconds));
}

/** A countdown ring with the time left of a lease, session or lock. */
export function SpanRing({ frames, from, until, ...place }: Props) {
  const arc = useRef<SVGCircleElement>(null);
  const valueText = useRef<SVGTextElement>(null);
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
      const text = formatSpan(left / 1_000_000);
      if (text === shown || valueText.current === null) return;
      shown = text;
      writeText(valueText.current, text);
      valueText.current.toggleAttribute("data-long", text.length > 2);
    });
  }, [frames, from, until]);
  return (
    <svg className={css["ring"]} viewBox="0 0 26 26" aria-hidden {...place}>
      <circle className={css["track"]} cx="13" cy="13" r={RADIUS} />
      <circle ref={arc} className={css["left"]} cx="13" cy="13" r={RADIUS} transform="rotate(-90 13 13)" />
      <text ref={valueText} x="13" y="13">
        {" "}
      </text>
    </svg>
  );
}
