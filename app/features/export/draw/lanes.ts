import { ticks } from "d3-array";
import { SECOND } from "../../../../engine/index.ts";
import type { Replay } from "../../../../engine/replay.ts";
import { type LaneBand, layoutLane, type PlacedBand, type TimeAxis } from "../../../shared/draw/lanes.ts";
import { circle, cross, path, type Rect, rect, type Shapes, stroke } from "../../../shared/draw/svg.ts";
import { lanesOf } from "../../../views/story/timeline/bands.ts";
import type { TimelineLane } from "../../../views/stage/timeline/lane.ts";
import type { ColorToken } from "../../../shared/styles/color-tokens.ts";
import { type DrawStyle, HATCHING } from "./style.ts";
import { text, widthOf } from "./text.ts";

type LabelledBand = LaneBand & { readonly label: string };

/** A style with a fill is a box. Any other is a line, which may start with a marker or lie above the lane. */
interface BandStyle {
  readonly edge: ColorToken;
  readonly fill?: ColorToken | "hatching";
  readonly dashes?: string;
  readonly sign?: "dot" | "cross";
  readonly above?: true;
}

const PLAIN: BandStyle = { edge: "accent", fill: "accent-wash" };
const BAND_STYLES: Readonly<Record<string, BandStyle>> = {
  holds: { edge: "keeping", fill: "keeping-wash" },
  unaware: { edge: "keeping-wash", fill: "keeping-wash" },
  wrong: { edge: "danger", fill: "hatching", dashes: "4 3" },
  leads: { edge: "leading", fill: "leading-wash" },
  asks: { edge: "asking", fill: "asking-wash", dashes: "3 2" },
  stored: { edge: "accent", fill: "paper", dashes: "3 2" },
  waits: { edge: "ink-2", dashes: "2 4" },
  down: { edge: "ink-2", dashes: "2 4", sign: "cross" },
  frozen: { edge: "ink-2", dashes: "2 3", above: true },
  split: { edge: "danger", dashes: "2 3", above: true },
  woken: { edge: "asking", fill: "asking" },
  written: { edge: "ink", sign: "dot" },
  lost: { edge: "danger", sign: "dot" },
  refused: { edge: "danger", dashes: "0 9999", sign: "cross" },
};

export function drawLanes(
  style: DrawStyle,
  lanes: readonly { name: string; bands: readonly LabelledBand[] }[],
  box: Rect,
  axis: TimeAxis,
): Shapes {
  const pitch = Math.min(64, box.height / lanes.length);
  const top = box.y + (box.height - pitch * lanes.length) / 2;
  const type = { size: Math.min(14, pitch * 0.8), fill: style.ink, bold: true, room: axis.xOf(axis.from) - box.x - 5 };
  return lanes.map(({ name, bands }, i) => {
    const y = top + (i + 0.5) * pitch;
    return [pitch >= 8 && text(name, box.x, y, type), drawLane(style, bands, axis, y, pitch * 0.76)];
  });
}

export function drawLane(
  style: DrawStyle,
  bands: readonly LabelledBand[],
  axis: TimeAxis,
  y: number,
  height: number,
): Shapes {
  const placed = layoutLane(bands, axis, 1).map(({ band, x, width, fill }) => ({
    band,
    fill,
    look: BAND_STYLES[band.kind] ?? PLAIN,
    box: { x, y: y - height / 2, width, height },
  }));
  return [
    path(`M${axis.xOf(axis.from)} ${y}H${axis.xOf(axis.to)}`, stroke(style.line, 1)),
    placed.map(({ band, fill, look, box }) =>
      look.fill ? drawBoxBand(style, fill, look, box) : drawLineBand(style, look, box, band.from >= axis.from),
    ),
    placed.map(({ band, look, box }, i) => {
      // A label ends where the next band begins on top of it.
      const next = placed.slice(i + 1, i + 4).find((other) => !other.look.above && other.box.x >= box.x);
      return label(style, band.label, look, { ...box, width: Math.min(box.width, (next?.box.x ?? Infinity) - box.x) });
    }),
  ];
}

function drawBoxBand(
  style: DrawStyle,
  polygon: PlacedBand<LaneBand>["fill"],
  { edge, fill = "paper", dashes }: BandStyle,
  box: Rect,
): Shapes {
  const outline = stroke(style[edge], Math.min(1.4, box.height / 6), dashes);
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
  { edge, dashes, sign, above }: BandStyle,
  { x, y: top, width, height }: Rect,
  begins: boolean,
): Shapes {
  const y = above ? top - 2.5 : top + height / 2;
  const r = Math.min(4, height / 2);
  return [
    path(`M${x} ${y}h${width}`, stroke(style[edge], Math.min(1.8, height / 4), dashes)),
    begins && sign === "dot" && circle(x, y, r, style[edge]),
    begins && sign === "cross" && cross(x, y, r, style.danger),
  ];
}

function label(
  style: DrawStyle,
  content: string,
  { edge, fill, above }: BandStyle,
  { x, y, width, height }: Rect,
): Shapes {
  const type = {
    size: Math.min(14, 4.5 + height * 0.42),
    fill: edge === "danger" ? style.danger : style.ink,
    bold: fill !== undefined,
  };
  const needs = widthOf(content, type);
  if (above || content === "" || height < 10 || needs + 14 > width) return null;
  const middle = y + height / 2;
  return [
    !fill && rect({ x: x + 7, y: middle - 2, width: needs + 6, height: 4 }, 0, style.paper),
    text(content, x + 10, middle, type),
  ];
}

export function drawTicks(style: DrawStyle, { from, to, xOf }: TimeAxis, y: number): Shapes {
  const count = Math.max(2, (xOf(to) - xOf(from)) / 110);
  return [
    path(`M${xOf(from)} ${y}H${xOf(to)}`, stroke(style["line-strong"], 1)),
    ticks(from / SECOND, to / SECOND, count).map((second) => {
      const x = xOf(second * SECOND);
      const type = { size: 11, fill: style["ink-2"], anchor: x > xOf(to) - 20 ? "end" : "middle" } as const;
      return [
        path(`M${x} ${y}v4`, stroke(style.mark, 1)),
        text(style.strings.seconds(String(second)), x, y + 13, type),
      ];
    }),
  ];
}

export function drawPlayhead(style: DrawStyle, x: number, { y, height }: Pick<Rect, "y" | "height">): Shapes {
  return [path(`M${x} ${y}v${height}`, stroke(style.ink)), circle(x, y, 3.5, style.ink)];
}

const laneCache = { en: new WeakMap<Replay, TimelineLane[]>(), "zh-CN": new WeakMap<Replay, TimelineLane[]>() };

/** Cached, because lanes take longer than the rest of an image and the build draws each replay ten times. */
export function cachedLanes(replay: Replay, { lang, strings }: DrawStyle): readonly TimelineLane[] {
  const lanes = laneCache[lang].get(replay) ?? lanesOf(replay, strings);
  laneCache[lang].set(replay, lanes);
  return lanes;
}
