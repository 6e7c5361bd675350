/** The picture's small signs, as SVG paths around the origin of a square. */
import { CROWN } from "../../stage/cluster/crown.ts";

export interface GlyphShape {
  readonly line?: string;
  readonly fill?: string;
  /** Of its line. Default: `GLYPH_LINE`. */
  readonly width?: number;
}

export const GLYPH_SIDE = 22;
export const GLYPH_LINE = 2.4;

export const GLYPHS = {
  key: { line: "M-.4 0a4.6 4.6 0 1 0-9.2 0 4.6 4.6 0 1 0 9.2 0H9.5V4.5M5.2 0V3.5" },
  lease: { line: "M7.4 1.5a7.4 7.4 0 1 0-14.8 0 7.4 7.4 0 1 0 14.8 0M0 1.5V-2.7M-2.6-9.3H2.6" },
  lock: { line: "M-4.6-2V-5a4.6 4.6 0 0 1 9.2 0V-2", fill: "M-5-2.5H5q3 0 3 3v6q0 3-3 3H-5q-3 0-3-3v-6q0-3 3-3Z" },
  crown: { fill: CROWN },
  tick: { line: "M-6.5.3-2 4.8 6.5-4.7", width: 3.2 },
  cross: { line: "M-5-5 5 5M5-5-5 5", width: 3.2 },
  pause: { fill: "M-6-7h4.4V7H-6ZM1.6-7H6V7H1.6Z" },
  play: { fill: "M-5-8 8 0-5 8Z" },
  down: { line: "M-5-2 0 3 5-2" },
  left: { line: "M3-6-3 0 3 6" },
  arrow: { line: "M-7 0H7M2-5 7 0 2 5" },
  more: { line: "M-7.3 0h.6M-.3 0h.6M6.7 0h.6", width: 3.2 },
  gap: { line: "M-5.5 5.5-1-5.5M1 5.5 5.5-5.5" },
  scissors: { line: "M-3 3.5 5-8.5M3 3.5-5-8.5M-2 6a2.8 2.8 0 1 0 0 .1M7.6 6a2.8 2.8 0 1 0 0 .1" },
  eye: { line: "M-9.5 0Q0-11 9.5 0 0 11-9.5 0M2.4 0a2.4 2.4 0 1 0 0 .1" },
  search: { line: "M4-2a6 6 0 1 0 0 .1M2.4 2.4 8 8" },
  snapshot: { line: "M-8.5-3 0-7.5 8.5-3 0 1.5ZM-8.5 3 0 7.5 8.5 3", width: 2 },
  plus: { line: "M-6 0H6M0-6V6", width: 3.2 },
  minus: { line: "M-6 0H6", width: 3.2 },
  disk: { line: "M-8-5H8V5H-8ZM3.5 0h.5" },
} as const satisfies Record<string, GlyphShape>;

export type GlyphName = keyof typeof GLYPHS;
