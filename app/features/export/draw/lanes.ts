/** Draws lanes as SVG. */
import { ticks } from "d3-array";
import { SECOND } from "../../../../engine/index.ts";
import { type Band, layoutLane, type PlacedBand, type TimeAxis } from "../../../shared/draw/lanes.ts";
import { type Box, circle, cross, path, rect, type Shapes, stroke } from "../../../shared/draw/svg.ts";
import { type Color, HATCHING, type Pen } from "./pen.ts";
import { text, widthOf } from "./text.ts";

type LabelledBand = Band & { readonly label: string };

/** A look with a fill is a box. Any other is a line, which may start with a marker or lie above the lane. */
interface Look {
  readonly edge: Color;
  readonly fill?: Color | "hatching";
  readonly dashes?: string;
  readonly sign?: "dot" | "cross";
  readonly above?: true;
}

const PLAIN: Look = { edge: "accent", fill: "accent-wash" };
const LOOKS: Readonly<Record<string, Look>> = {
  holds: { edge: "keeping", fill: "keeping-wash" },
  unaware: { edge: "keeping-wash", fill: "keeping-wash" },
  wrong: { edge: "harm", fill: "hatching", dashes: "4 3" },
  leads: { edge: "leading", fill: "leading-wash" },
  asks: { edge: "asking", fill: "asking-wash", dashes: "3 2" },
  stored: { edge: "accent", fill: "paper", dashes: "3 2" },
  waits: { edge: "ink-2", dashes: "2 4" },
  down: { edge: "ink-2", dashes: "2 4", sign: "cross" },
  frozen: { edge: "ink-2", dashes: "2 3", above: true },
  split: { edge: "harm", dashes: "2 3", above: true },
  woken: { edge: "asking", fill: "asking" },
  written: { edge: "ink", sign: "dot" },
  lost: { edge: "harm", sign: "dot" },
  refused: { edge: "harm", dashes: "0 9999", sign: "cross" },
};

export function drawLanes(
  pen: Pen,
  lanes: readonly { name: string; bands: readonly LabelledBand[] }[],
  box: Box,
  axis: TimeAxis,
): Shapes {
  const pitch = Math.min(64, box.height / lanes.length);
  const top = box.y + (box.height - pitch * lanes.length) / 2;
  const type = { size: Math.min(14, pitch * 0.8), fill: pen.ink, bold: true, room: axis.xOf(axis.from) - box.x - 5 };
  return lanes.map(({ name, bands }, i) => {
    const y = top + (i + 0.5) * pitch;
    return [pitch >= 8 && text(name, box.x, y, type), drawLane(pen, bands, axis, y, pitch * 0.76)];
  });
}

export function drawLane(pen: Pen, bands: readonly LabelledBand[], axis: TimeAxis, y: number, height: number): Shapes {
  const placed = layoutLane(bands, axis, 1).map(({ band, x, width, fill }) => ({
    band,
    fill,
    look: LOOKS[band.kind] ?? PLAIN,
    box: { x, y: y - height / 2, width, height },
  }));
  return [
    path(`M${axis.xOf(axis.from)} ${y}H${axis.xOf(axis.to)}`, stroke(pen.line, 1)),
    placed.map(({ band, fill, look, box }) =>
      look.fill ? boxed(pen, fill, look, box) : lined(pen, look, box, band.from >= axis.from),
    ),
    placed.map(({ band, look, box }, i) => {
      // A label ends where the next band begins on top of it.
      const next = placed.slice(i + 1, i + 4).find((other) => !other.look.above && other.box.x >= box.x);
      return label(pen, band.label, look, { ...box, width: Math.min(box.width, (next?.box.x ?? Infinity) - box.x) });
    }),
  ];
}

function boxed(pen: Pen, polygon: PlacedBand<Band>["fill"], { edge, fill = "paper", dashes }: Look, box: Box): Shapes {
  const outline = stroke(pen[edge], Math.min(1.4, box.height / 6), dashes);
  const color = fill === "hatching" ? HATCHING : pen[fill];
  if (polygon === null) return rect(box, 3, color, outline);
  return [
    rect(box, 3, pen.paper),
    path(`M${polygon.map(([x, y]) => `${x} ${box.y + y * box.height}`).join("L")}`, { fill: color }),
    rect(box, 3, "none", outline),
  ];
}

function lined(
  pen: Pen,
  { edge, dashes, sign, above }: Look,
  { x, y: top, width, height }: Box,
  begins: boolean,
): Shapes {
  const y = above ? top - 2.5 : top + height / 2;
  const r = Math.min(4, height / 2);
  return [
    path(`M${x} ${y}h${width}`, stroke(pen[edge], Math.min(1.8, height / 4), dashes)),
    begins && sign === "dot" && circle(x, y, r, pen[edge]),
    begins && sign === "cross" && cross(x, y, r, pen.harm),
  ];
}

function label(pen: Pen, words: string, { edge, fill, above }: Look, { x, y, width, height }: Box): Shapes {
  const type = {
    size: Math.min(14, 4.5 + height * 0.42),
    fill: edge === "harm" ? pen.harm : pen.ink,
    bold: fill !== undefined,
  };
  const needs = widthOf(words, type);
  if (above || words === "" || height < 10 || needs + 14 > width) return null;
  const middle = y + height / 2;
  return [
    !fill && rect({ x: x + 7, y: middle - 2, width: needs + 6, height: 4 }, 0, pen.paper),
    text(words, x + 10, middle, type),
  ];
}

export function drawTicks(pen: Pen, { from, to, xOf }: TimeAxis, y: number): Shapes {
  const count = Math.max(2, (xOf(to) - xOf(from)) / 110);
  return [
    path(`M${xOf(from)} ${y}H${xOf(to)}`, stroke(pen["line-strong"], 1)),
    ticks(from / SECOND, to / SECOND, count).map((second) => {
      const x = xOf(second * SECOND);
      const type = { size: 11, fill: pen["ink-2"], anchor: x > xOf(to) - 20 ? "end" : "middle" } as const;
      return [path(`M${x} ${y}v4`, stroke(pen.mark, 1)), text(pen.words.seconds(String(second)), x, y + 13, type)];
    }),
  ];
}

export function drawPlayhead(pen: Pen, x: number, { y, height }: Pick<Box, "y" | "height">): Shapes {
  return [path(`M${x} ${y}v${height}`, stroke(pen.ink)), circle(x, y, 3.5, pen.ink)];
}
