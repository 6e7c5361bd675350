/** A small drawing of each mark that the legend explains. */
import { IN_MEMORY } from "../../../picture/faces/cell.ts";
import { BROKEN_SIGN } from "../../../picture/faces/link.ts";
import { fillingBar } from "../../../picture/faces/tag-pieces.ts";
import { numberPiece } from "../../../picture/faces/trail.ts";
import { voterDots } from "../../../picture/faces/turnout.ts";
import { type Box, centreOf } from "../../../picture/marks/geometry.ts";
import type { GlyphName } from "../../../picture/marks/glyphs.ts";
import {
  blend,
  glyphAt,
  type LineMark,
  type Mark,
  type Paint,
  plate,
  squareAt,
  VACANT_EDGE,
} from "../../../picture/marks/marks.ts";
import { badge, coin, place, placeIn, sign, words } from "../../../picture/marks/pieces.ts";
import type { Ruler } from "../../../picture/marks/text-fit.ts";
import type { LegendLine } from "./messages.ts";

export const SAMPLE: Box = { x: 0, y: 0, width: 44, height: 28 };

const MIDDLE = centreOf(SAMPLE);
const DISC = squareAt(MIDDLE, SAMPLE.height);
const CELL: Box = { ...SAMPLE, x: 4, width: 32 };
const TAG: Box = { ...SAMPLE, y: 4, height: 20 };
const NAME = { size: 13, weight: 700 } as const;
const ACROSS = [2, SAMPLE.width - 2].map((x) => ({ ...MIDDLE, x }));
const LEVEL = { level: 0.7, draining: null, track: "line" } as const;

const glyph = (name: GlyphName, paint: Paint): Mark => glyphAt(name, MIDDLE, 18, paint);
const line = (paint: Paint, width = 2): LineMark => ({ is: "line", path: ACROSS, paint, width });
const strand = (paint: Paint, y: number, from: number, to: number): LineMark => ({
  ...line(paint),
  path: [from, to].map((x) => ({ x, y })),
  arrows: [Math.abs(to - from)],
});
const dot = (fill: Paint): Mark[] => [line("line"), plate(squareAt(MIDDLE, 9), { fill })];
const band = (fill: Paint, part?: Partial<Box>): Mark =>
  plate({ ...SAMPLE, y: 5, height: 18, ...part }, { radius: 4, fill });

export type SampleName = LegendLine | "colour" | "sides";

export function samplesOf(ruler: Ruler): Partial<Record<SampleName, readonly Mark[]>> {
  const holding = band(blend("keeping", "18%", "keeping-wash"));
  return {
    counter: [
      plate(SAMPLE, { fill: "keeping-wash" }),
      ...placeIn(words(ruler, "+1", { size: 13, weight: 700 }, "ink"), SAMPLE),
    ],
    padlock: [glyph("lock", "keeping")],
    queue: [glyph("left", "ink-3")],
    lease: [{ is: "bar", box: { ...SAMPLE, y: 10, height: 8 }, paint: "following", ...LEVEL }],
    deleted: [plate(SAMPLE, { radius: 8, fill: "danger-wash" }), glyph("key", "ink"), line("danger")],
    orphan: [plate(SAMPLE, { radius: 8, edge: { paint: "danger", width: 2, style: "dashed" } }), glyph("key", "ink")],
    wire: [{ ...line("line-strong"), dot: 4.5 }],
    broken: [{ ...line("danger"), dashes: [6, 6] }, ...placeIn(BROKEN_SIGN, SAMPLE)],
    leader: [plate(DISC, { fill: "leading" }), glyph("crown", "on-leading")],
    ring: [{ is: "ring", box: DISC, width: 4, paint: "following", ...LEVEL }],
    heartbeat: dot("leading"),
    message: dot("ink-3"),
    term: [
      plate(CELL, { radius: 8, fill: "term-wash" }),
      ...placeIn(badge(words(ruler, "1", { size: 13 }, "raised"), { padding: 3, radius: 4, fill: "term-ink" }), CELL),
    ],
    colour: [plate(CELL, { radius: 8, fill: "term-wash" })],
    outcome: placeIn(coin(sign("cross", 13, "raised"), 16, { fill: "danger" }), SAMPLE),
    dashed: [plate(CELL, { radius: 8, edge: { paint: "term-ink", width: 2, style: "dashed" } })],
    commit: [plate(CELL, { radius: 8, fill: "term-wash" }), plate({ ...SAMPLE, x: 39, width: 3 }, { fill: "ink" })],
    trail: [line("cause", 3.5), ...placeIn(numberPiece(ruler, 1, "cause"), SAMPLE)],
    sides: [line(blend("danger", "20%", "paper"), 16), line("line-strong")],
    fsync: [
      ...fillingBar(TAG, 0.6, null),
      plate(TAG, { edge: { paint: "danger", width: 1.5 } }),
      glyph("disk", "danger-ink"),
    ],
    silent: [{ ...line("leading", 3), dashes: [0.1, 8] }],
    slowStrand: [strand("danger", 8, 2, 42), strand("ink-3", 20, 42, 2)],
    cutStrand: [
      { ...strand("danger", 8, 2, 24), arrows: [] },
      strand("ink-3", 22, 42, 2),
      ...place(coin(sign("cross", 10, "on-strong"), 15, { fill: "danger" }), { x: 24, y: 8 }, "middle"),
    ],
    turnout: placeIn(voterDots(2, 3, 2), SAMPLE),
    learner: [plate(DISC, { radius: 5, fill: "raised", edge: { paint: "following", width: 2 } })],
    removed: [plate(DISC, { fill: "sunk" }), ...placeIn(words(ruler, "n3", NAME, "ink-3", { isStruck: true }), SAMPLE)],
    unstarted: [plate(DISC, { edge: { paint: "ink-3", width: 2, style: "dashed" } }), glyph("plus", "ink-2")],
    inMemory: [plate(CELL, { radius: 8, hatching: IN_MEMORY, edge: { paint: "term-ink", width: 2 } })],
    missing: [plate(SAMPLE, { radius: 8, edge: VACANT_EDGE })],
    snapshot: placeIn(coin(sign("snapshot", 16, "on-strong"), 26, { fill: "cause" }), SAMPLE),
    holds: [holding],
    leases: [holding],
    leads: [band("asking", { width: 7 }), band(blend("leading", "30%", "leading-wash"), { x: 8, width: 36 })],
    stale: [
      band(blend("danger", "20%", "danger-wash")),
      band(blend("leading", "30%", "leading-wash"), { x: 22, width: 22 }),
      band(blend("danger", "45%", "paper"), { x: 22, width: 22, height: 9 }),
    ],
  };
}
