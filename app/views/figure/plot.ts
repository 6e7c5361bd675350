/** Draws a figure's rows over their time axis, with the numbers of its captions above them. */
import { united } from "../../../engine/api/postmortem.ts";
import type { Micros } from "../../../engine/index.ts";
import { BAND_LOOKS } from "../../shared/draw/band-kinds.ts";
import { type LaneBand, linearAxis, type TimeAxis } from "../../shared/draw/lanes.ts";
import { circle, path, rect, type Shapes, stroke } from "../../shared/draw/svg.ts";
import { type Block, type Column, paragraph, shownIf, space, stacked } from "../image/blocks.ts";
import { drawBands, drawLane, drawTicks, fitsLabel } from "../image/lanes.ts";
import type { DrawStyle } from "../image/style.ts";
import { text, type TextStyle, widthOf, wrap } from "../image/text.ts";
import type { Figure, FigureCaption, Panel } from "./figure.ts";
import type { FigureBand, Row, RowGroup } from "./rows.ts";

export interface Plot extends Column {
  readonly style: DrawStyle;
  readonly axis: TimeAxis;
  /** The right edge of the names. */
  readonly edge: number;
  /** The run is drawn up to this time. */
  readonly until: Micros;
}

/** In pixels: the height of a row's bands, and the room for the row. */
const SIZES = { lane: [20, 27], part: [17, 21], writes: [10, 18], heading: [0, 22] } as const;
const NAME_LINE = 14;
const SITE_PADDING = 6;
export const NUMBER_RADIUS = 9.5;
/** The names take at most this part of the width, and wrap beyond it. */
const NAMES_SHARE_MAX = 0.36;

const nameOf = (row: Row, until: Micros): string =>
  row.is === "writes" ? row.nameFor(row.times.filter((at) => at <= until).length) : row.name;

function nameType(style: DrawStyle, row: Row): TextStyle {
  if (row.is === "lane" || row.is === "heading") return { size: 12.5, fill: style.ink, bold: true };
  return { size: 12, fill: row.is === "writes" && row.kind === "failed-writes" ? style.danger : style["ink-2"] };
}

export function plotOf(style: DrawStyle, figure: Figure, column: Column, until: Micros): Plot {
  const groups = [...figure.main.groups, ...(figure.compared?.groups ?? [])];
  const widths = groups.flatMap(({ site = "", rows }) => [
    widthOf(site, { size: 12 }),
    ...rows.flatMap((row) => (row.is === "heading" ? [] : widthOf(nameOf(row, Infinity), nameType(style, row)))),
  ]);
  const edge = column.x + Math.min(NAMES_SHARE_MAX * column.width, Math.max(64, ...widths) + SITE_PADDING + 1);
  const left = edge + 2 * SITE_PADDING;
  return { ...column, style, edge, until, axis: linearAxis(figure, left, column.x + column.width - left) };
}

/** Marks that would touch become one band. */
function writeBands({ axis, until }: Plot, { kind, times, remark }: Extract<Row, { is: "writes" }>): LaneBand[] {
  const perPixel = (axis.to - axis.from) / (axis.xOf(axis.to) - axis.xOf(axis.from));
  const marks = times.filter((at) => at <= until).map((at) => ({ from: at - 1.5 * perPixel, to: at }));
  const bands = united(marks, 2 * perPixel).map((span): LaneBand => ({ ...span, kind, label: "" }));
  const [first = axis.from, last = axis.to] = [times[0], times.at(-1)];
  if (remark === "" || until < last) return bands;
  const needs = (widthOf(remark, { size: 12 }) + 20) * perPixel;
  const from = last + needs <= axis.to ? last : first - needs;
  return from < axis.from ? bands : [...bands, { kind: "remark", from, to: from + needs, label: remark }];
}

function shownBands({ axis, until }: Plot, bands: readonly FigureBand[], height: number): LaneBand[] {
  return bands
    .filter(({ from }) => from <= until)
    .map((band) => {
      const to = Math.min(band.to, until + 1);
      const width = axis.xOf(Math.min(to, axis.to)) - axis.xOf(Math.max(band.from, axis.from));
      const fits = fitsLabel(band.label, BAND_LOOKS[band.kind], { width, height });
      return { ...band, to, label: fits ? band.label : (band.shorter ?? "") };
    });
}

/** A lane's line means that its process is up, so it is stronger than a mere rule. */
export const withUpLine = (style: DrawStyle): DrawStyle => ({ ...style, line: style["line-strong"] });

function rowBlock(plot: Plot, row: Row): Block {
  const { style, axis, edge, x, until } = plot;
  const [size, pitch] = SIZES[row.is];
  const type = nameType(style, row);
  if (row.is === "heading") return { height: pitch, draw: (top) => text(row.name, x, top + pitch / 2 + 2, type) };
  const room = edge - x - SITE_PADDING;
  // A count grows as the run plays, and its row must keep its height.
  const height = Math.max(pitch, NAME_LINE * wrap(nameOf(row, Infinity), { ...type, room }).length + 4);
  const lines = wrap(nameOf(row, until), { ...type, room });
  const draw = (top: number): Shapes => {
    const y = top + height / 2;
    const name = lines.map((line, i) =>
      text(line, edge, y + (i - (lines.length - 1) / 2) * NAME_LINE, { ...type, anchor: "end" }),
    );
    if (row.is !== "writes") {
      const bands = shownBands(plot, row.bands, size);
      return [name, (row.is === "lane" ? drawLane : drawBands)(withUpLine(style), bands, axis, y, size)];
    }
    const [marks, remarks] = [row.kind, "remark"].map((kind) =>
      writeBands(plot, row).filter((band) => band.kind === kind),
    );
    return [name, drawLane(style, marks ?? [], axis, y, size), drawBands(style, remarks ?? [], axis, y, SIZES.part[0])];
  };
  return { height, draw };
}

function groupBlock(plot: Plot, { site, rows }: RowGroup): Block {
  const { style, x, edge } = plot;
  const lanes = stacked(rows.map((row) => rowBlock(plot, row)));
  if (site === undefined) return lanes;
  const column = { x: x + SITE_PADDING, width: edge - x - SITE_PADDING };
  const inner = stacked([paragraph(site, column, { size: 12, fill: style["ink-2"] }), lanes]);
  const frame = { x, width: edge + SITE_PADDING - x, height: inner.height + 3 };
  return {
    height: frame.height,
    draw: (top) => [rect({ ...frame, y: top }, 5, "none", stroke(style["line-strong"], 1)), inner.draw(top + 3)],
  };
}

/** @param under what lies above the stalls and below the rows */
function panelBlock(plot: Plot, { groups, stalls }: Panel, under: (top: number, height: number) => Shapes): Block {
  const { style, axis, until } = plot;
  const rows = stacked(
    groups.map((group) => groupBlock(plot, group)),
    4,
  );
  const least = (3 * (axis.to - axis.from)) / (axis.xOf(axis.to) - axis.xOf(axis.from));
  const bands = stalls
    .filter(({ from }) => from <= until)
    .map(
      ({ from, to }): LaneBand => ({ kind: "stall", from, to: Math.max(from + least, Math.min(to, until)), label: "" }),
    );
  const height = rows.height + 4;
  return {
    height,
    draw: (top) => [drawBands(style, bands, axis, top + height / 2, height), under(top, height), rows.draw(top + 2)],
  };
}

export function drawNumber(style: DrawStyle, n: number, x: number, y: number): Shapes {
  return [
    circle(x, y, NUMBER_RADIUS, style.ink),
    text(String(n), x, y, { size: 11, fill: style.paper, bold: true, anchor: "middle" }),
  ];
}

/** Each number stands above its moment, unless its neighbours push it aside. */
function numberPlaces({ axis, x, width }: Plot, captions: readonly FigureCaption[]): number[] {
  const pitch = 2 * NUMBER_RADIUS + 2;
  let before = -Infinity;
  return captions.map(({ at }, i) => {
    const last = x + width - NUMBER_RADIUS - (captions.length - 1 - i) * pitch;
    before = Math.min(last, Math.max(before + pitch, axis.xOf(at)));
    return before;
  });
}

function ticksBlock({ style, axis }: Plot, zero: Micros): Block {
  const [left, right] = [axis.xOf(axis.from), axis.xOf(axis.to)];
  const sinceFault = linearAxis({ from: axis.from - zero, to: axis.to - zero }, left, right - left);
  return { height: 24, draw: (top) => drawTicks(style, sinceFault, top + 1) };
}

/** @param captions those that get a number above the rows */
export function mainBlock(plot: Plot, figure: Figure, captions: readonly FigureCaption[]): Block {
  const { style, axis } = plot;
  const places = numberPlaces(plot, captions);
  const head = 2 * NUMBER_RADIUS + 7;
  const numbers = (top: number, height: number): Shapes =>
    captions.map(({ n, at }, i) => {
      const [x = 0, y] = [places[i], top - head + NUMBER_RADIUS];
      const stem = path(`M${x} ${y}L${axis.xOf(at)} ${top}v${height}`, stroke(style.mark, 1));
      return [at < figure.to && stem, drawNumber(style, n, x, y)];
    });
  return stacked([space(head), panelBlock(plot, figure.main, numbers), ticksBlock(plot, figure.zero)]);
}

export function comparedBlock(plot: Plot, { compared, to, zero }: Figure): Block[] {
  const { style, until } = plot;
  if (compared === undefined) return [];
  const blocks = [
    paragraph(compared.name, plot, { size: 13.5, fill: style.ink, bold: true }),
    shownIf(until >= to, paragraph(compared.summary, plot, { size: 12, fill: style["ink-2"] })),
    panelBlock(plot, compared, () => null),
    ticksBlock(plot, zero),
  ];
  return [stacked(blocks)];
}
