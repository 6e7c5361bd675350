import { ticks } from "d3-array";
import { SECOND } from "../../../engine/index.ts";
import { BAND_LOOKS, type BandLook } from "../../shared/draw/band-kinds.ts";
import { type LaneBand, layoutLane, type PlacedBand, type TimeAxis } from "../../shared/draw/lanes.ts";
import { circle, cross, path, type Rect, rect, type Shapes, stroke } from "../../shared/draw/svg.ts";
import { type DrawStyle, HATCHING } from "./style.ts";
import { text, type TextStyle, widthOf } from "./text.ts";

const DASHES = { dashed: "4 3", dotted: "2 4" };
/** In pixels. The outline of a smaller box would cover its fill. */
const OUTLINED_MIN = 3;
export const LANE_NAME_SIZE = 14;

export function drawLanes(
  style: DrawStyle,
  lanes: readonly { name: string; bands: readonly LaneBand[] }[],
  box: Rect,
  axis: TimeAxis,
): Shapes {
  const pitch = Math.min(64, box.height / lanes.length);
  const top = box.y + (box.height - pitch * lanes.length) / 2;
  const type = {
    size: Math.min(LANE_NAME_SIZE, pitch * 0.8),
    fill: style.ink,
    bold: true,
    room: axis.xOf(axis.from) - box.x - 5,
  };
  return lanes.map(({ name, bands }, i) => {
    const y = top + (i + 0.5) * pitch;
    return [pitch >= 8 && text(name, box.x, y, type), drawLane(style, bands, axis, y, pitch * 0.76)];
  });
}

export function drawLane(
  style: DrawStyle,
  bands: readonly LaneBand[],
  axis: TimeAxis,
  y: number,
  height: number,
): Shapes {
  const line = path(`M${axis.xOf(axis.from)} ${y}H${axis.xOf(axis.to)}`, stroke(style.line, 1));
  return [line, drawBands(style, bands, axis, y, height)];
}

export function drawBands(
  style: DrawStyle,
  bands: readonly LaneBand[],
  axis: TimeAxis,
  y: number,
  height: number,
): Shapes {
  const placed = distinguishable(layoutLane(bands, axis, 1)).map(({ x, width, ...rest }) => ({
    ...rest,
    look: BAND_LOOKS[rest.band.kind],
    box: { x, y: y - height / 2, width, height },
  }));
  return [
    placed.map(({ fill, look, box }) => look.fill && drawBoxBand(style, fill, look, box)),
    placed.map(({ band, look, box }) => !look.fill && drawLineBand(style, look, box, band.from >= axis.from)),
    placed.map(({ band, look, box, room }) => label(style, band.label, look, { ...box, width: room })),
  ];
}

/** Of the narrow bands of one kind that would be drawn over each other, only the first is kept. */
function distinguishable(placed: readonly PlacedBand[]): PlacedBand[] {
  const reached = new Map<string, number>();
  return placed.filter(({ band, x, width }) => {
    if (width < OUTLINED_MIN && Math.abs(x - (reached.get(band.kind) ?? Infinity)) < OUTLINED_MIN) return false;
    reached.set(band.kind, x);
    return true;
  });
}

function drawBoxBand(
  style: DrawStyle,
  polygon: PlacedBand["fill"],
  { edge, fill = "paper", line }: BandLook,
  box: Rect,
): Shapes {
  if (line === "none" || Math.min(box.width, box.height) < OUTLINED_MIN) return rect(box, 0, style[edge]);
  const outline = stroke(style[edge], Math.min(1.4, box.height / 6), line && DASHES[line]);
  const color = fill === "hatching" ? HATCHING : style[fill];
  if (polygon === null) return rect(box, 3, color, outline);
  return [
    rect(box, 3, style.paper),
    path(`M${polygon.map(([x, y]) => `${x} ${box.y + y * box.height}`).join("L")}`, { fill: color }),
    rect(box, 3, "none", outline),
  ];
}

function drawLineBand(
  style: DrawStyle,
  { edge, line, sign, above }: BandLook,
  { x, y: top, width, height }: Rect,
  begins: boolean,
): Shapes {
  const y = above ? top - 2.5 : top + height / 2;
  const r = Math.min(4, height / 2);
  return [
    line !== "none" &&
      path(`M${x} ${y}h${width}`, stroke(style[edge], Math.min(1.8, height / 4), line && DASHES[line])),
    begins &&
      sign !== undefined &&
      sign !== "cross" &&
      circle(x, y, r, sign === "ring" ? style.paper : style[edge], stroke(style[edge], 1)),
    begins && sign === "cross" && cross(x, y, r, style.danger),
  ];
}

const labelType = ({ fill }: BandLook, height: number): Omit<TextStyle, "fill"> => ({
  size: Math.min(14, 4.5 + height * 0.42),
  bold: fill !== undefined,
});

/** A band that has no room for its label is drawn without it. */
export function fitsLabel(content: string, look: BandLook, { width, height }: Pick<Rect, "width" | "height">): boolean {
  return height >= 10 && widthOf(content, labelType(look, height)) + 14 <= width;
}

function label(style: DrawStyle, content: string, look: BandLook, box: Rect): Shapes {
  const [{ edge, fill }, { x, y, height }] = [look, box];
  const type = { ...labelType(look, height), fill: edge === "danger" ? style.danger : style.ink };
  const needs = widthOf(content, type);
  if (content === "" || !fitsLabel(content, look, box)) return null;
  const middle = y + height / 2;
  return [
    !fill && rect({ x: x + 7, y: middle - type.size / 2, width: needs + 6, height: type.size }, 2, style.paper),
    text(content, x + 10, middle, type),
  ];
}

export function drawTicks(style: DrawStyle, { from, to, xOf }: TimeAxis, y: number): Shapes {
  const count = Math.max(2, (xOf(to) - xOf(from)) / 110);
  const seconds = ticks(from / SECOND, to / SECOND, count);
  return [
    path(`M${xOf(from)} ${y}H${xOf(to)}`, stroke(style["line-strong"], 1)),
    path(seconds.map((second) => `M${xOf(second * SECOND)} ${y}v4`).join(""), stroke(style.mark, 1)),
    seconds.map((second) => {
      const x = xOf(second * SECOND);
      const type = { size: 11, fill: style["ink-2"], anchor: x > xOf(to) - 20 ? "end" : "middle" } as const;
      return text(style.strings.seconds(String(second)), x, y + 13, type);
    }),
  ];
}

export function drawPlayhead(style: DrawStyle, x: number, { y, height }: Pick<Rect, "y" | "height">): Shapes {
  return [path(`M${x} ${y}v${height}`, stroke(style.ink)), circle(x, y, 3.5, style.ink)];
}
