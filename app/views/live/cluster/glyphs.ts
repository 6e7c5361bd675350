/**
 * The icon of each message kind, distinguished by shape as well as colour. The message list and the "Why?" diagram
 * share these paths, which fit a 20 × 20 box centred on the origin.
 */
import type { FlightKind } from "../../../../engine/index.ts";
import type { ColorToken } from "../../../shared/styles/color-tokens.ts";

export interface GlyphStroke {
  readonly d: string;
  /** `solid` is filled, `hollow` is outlined and filled with the background, and `line` is only stroked. */
  readonly paint: "solid" | "hollow" | "line" | "dashed";
  readonly ink: ColorToken;
}

const TRIANGLE = "M0-8.5 8.5 6.5-8.5 6.5Z";
const TICK = "M-3.2 1.6-.8 4 3.4-1.2";
const CROSS_LOW = "M-2.8-.6 2.8 5M2.8-.6-2.8 5";
const SQUARE = "M-4.6-4.6h9.2v9.2h-9.2z";
const BOX = "M-7-7h14v14h-14z";
const CROSS = "M-3.6-3.6 3.6 3.6M3.6-3.6-3.6 3.6";
const DIAMOND = "M0-8.5 8 0 0 8.5-8 0Z";
const LETTER = "M-8-5.5h16v11h-16z";
const dot = (r: number): string => `M${-r} 0a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;

export const GLYPHS: Readonly<Record<FlightKind, readonly GlyphStroke[]>> = {
  "vote-request": [{ d: TRIANGLE, paint: "solid", ink: "asking" }],
  "pre-vote-request": [{ d: TRIANGLE, paint: "dashed", ink: "asking" }],
  "vote-granted": [
    { d: TRIANGLE, paint: "hollow", ink: "asking" },
    { d: TICK, paint: "line", ink: "asking" },
  ],
  "vote-refused": [
    { d: TRIANGLE, paint: "hollow", ink: "asking" },
    { d: CROSS_LOW, paint: "line", ink: "danger" },
  ],
  append: [{ d: BOX, paint: "hollow", ink: "leading-ink" }],
  "append-ok": [{ d: SQUARE, paint: "hollow", ink: "leading-ink" }],
  "append-refused": [
    { d: BOX, paint: "hollow", ink: "leading-ink" },
    { d: CROSS, paint: "line", ink: "danger" },
  ],
  heartbeat: [{ d: dot(4), paint: "solid", ink: "leading" }],
  "heartbeat-ok": [{ d: dot(3.6), paint: "hollow", ink: "leading-ink" }],
  snapshot: [{ d: DIAMOND, paint: "solid", ink: "leading-ink" }],
  "timeout-now": [
    { d: dot(8), paint: "hollow", ink: "leading-ink" },
    { d: "M-3.5 3.5 0-4 3.5 3.5", paint: "line", ink: "leading-ink" },
  ],
  forward: [
    { d: LETTER, paint: "hollow", ink: "accent" },
    { d: "M-3-3 1 0-3 3M2-3 6 0 2 3", paint: "line", ink: "accent" },
  ],
  "read-index": [
    { d: dot(7), paint: "hollow", ink: "accent" },
    { d: "M-3 0h6", paint: "line", ink: "accent" },
  ],
  "read-index-ok": [
    { d: dot(7), paint: "hollow", ink: "accent" },
    { d: "M-3.2 0-.8 2.6 3.4-2.4", paint: "line", ink: "accent" },
  ],
  connect: [
    { d: dot(4.5), paint: "hollow", ink: "ink-2" },
    { d: "M-2.6 0h5.2M0-2.6v5.2", paint: "line", ink: "ink-2" },
  ],
  request: [{ d: LETTER, paint: "solid", ink: "accent" }],
  response: [
    { d: LETTER, paint: "hollow", ink: "accent" },
    { d: "M-3.6.2-1 2.8 3.8-2.6", paint: "line", ink: "accent" },
  ],
  close: [
    { d: dot(4.5), paint: "hollow", ink: "ink-2" },
    { d: "M-2.6 0h5.2", paint: "line", ink: "ink-2" },
  ],
};

export const RESPONSE_REFUSED: readonly GlyphStroke[] = [
  { d: LETTER, paint: "hollow", ink: "accent" },
  { d: "M-3-3 3 3M3-3-3 3", paint: "line", ink: "danger" },
];

export const LOST: readonly GlyphStroke[] = [
  { d: BOX, paint: "dashed", ink: "ink-3" },
  { d: CROSS, paint: "line", ink: "danger" },
];
