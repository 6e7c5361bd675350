/** Time below the lanes, and the whole run below that, with the window on it. */
import { pairs, ticks, tickStep } from "d3-array";
import { scaleLinear } from "d3-scale";
import { covers, type Stretch } from "../../../../engine/explain.ts";
import { type Micros, SECOND } from "../../../../engine/index.ts";
import { drawBar, placeRibbons } from "./bands.ts";
import { label, type Sheet } from "./sheet.ts";

const DIAMOND = "M0-5 5 0 0 5-5 0Z";
const IN_OVERVIEW = { leaders: new Set(["leads", "primary"]), holders: new Set(["believes", "wrong"]) };

function drawTicks(sheet: Sheet, { from, to }: Stretch, x: (at: Micros) => number, y: number, named: boolean): void {
  const { pen, ink, voice, frame } = sheet;
  const range = [
    Math.max(0, from) - voice.origin,
    to - voice.origin,
    Math.max(1, (x(to) - x(from)) / (named ? 100 : 12)),
  ] as const;
  const digits = Math.max(0, Math.min(6, Math.ceil(-Math.log10(Math.abs(tickStep(...range)) / SECOND) - 1e-9)));
  for (const at of to > 0 ? ticks(...range).map((tick) => tick + voice.origin) : []) {
    pen.line(
      [
        [x(at), y],
        [x(at), y + 4],
      ],
      { stroke: ink.mark },
    );
    const room = 2 * (frame.x + frame.width - x(at));
    if (named)
      label(sheet, [voice.instant(at, digits)], [x(at), y + 14], room, { fill: ink["ink-2"], size: 12, centred: true });
  }
}

export function drawRuler(sheet: Sheet): void {
  const { pen, ink, plot, axis, shown, voice, x } = sheet;
  const y = Math.round(plot.y + plot.height) + 0.5;
  pen.line(
    [
      [plot.x, y],
      [plot.x + plot.width, y],
    ],
    { stroke: ink["line-strong"] },
  );
  const parts = pairs([shown.from, ...axis.knots.filter((at) => covers(shown, at)), shown.to], (from, to) => ({
    from,
    to,
  }));
  for (const part of parts.filter(({ from, to }) => x(to) - x(from) >= 1)) {
    const [left, width] = [x(part.from), x(part.to) - x(part.from)];
    const wait = axis.rushed.find((one) => covers(one, (part.from + part.to) / 2));
    const isWhole = wait?.from === part.from && wait.to === part.to;
    if (wait !== undefined) pen.boxes([{ ...plot, x: left, width }], { fill: ink.sunk });
    drawTicks(sheet, part, x, y, !isWhole);
    const span = voice.span(part.to - part.from);
    if (isWhole)
      label(sheet, [voice.words.rushed(span), `» ${span}`], [left + width / 2, y + 14], width, {
        fill: ink["ink-3"],
        size: 12,
        centred: true,
      });
  }
}

export function overviewScale({ overview, voice, reader }: Sheet) {
  const { endsAt } = reader.chart;
  return scaleLinear(
    [endsAt > voice.origin ? voice.origin : 0, Math.max(1, endsAt)],
    [overview.x, overview.x + overview.width],
  ).clamp(true);
}

export function drawOverview(sheet: Sheet): void {
  const { pen, ink, overview, shown, voice, ribbons, reader, now } = sheet;
  const x = overviewScale(sheet);
  const [{ y }, [from = 0, to = 0]] = [overview, x.domain()];
  const kinds = ribbons.some(({ kind }) => kind === "believes") ? IN_OVERVIEW.holders : IN_OVERVIEW.leaders;
  const [left, right] = [x(shown.from), Math.max(x(shown.to), x(shown.from) + 3)];
  pen.line(
    [
      [overview.x, y - 20],
      [overview.x + overview.width, y - 20],
      [right, y],
      [left, y],
    ],
    { fill: ink.accent, alpha: 0.07 },
  );
  for (const { ribbon, left, right } of placeRibbons(
    ribbons.filter(({ kind }) => kinds.has(kind)),
    { from, to },
    x,
  )) {
    drawBar(sheet, ribbon, { x: left, y: y + 4, width: right - left, height: 14 });
    const fill = kinds === IN_OVERVIEW.leaders ? ink["on-term"] : ink.ink;
    if (ribbon.kind !== "wrong")
      label(sheet, [voice.name(ribbon.lane)], [left + 5, y + 11], right - left - 8, { fill, size: 11, bold: true });
  }
  let next = overview.x + overview.width + 6;
  for (const note of reader.faults.toReversed()) {
    const at = x(note.at);
    if (next - at < 6) continue;
    pen.shape(DIAMOND, [at, y + 27], 0.9, note.means === "harm" ? { fill: ink.harm } : { stroke: ink["ink-2"] });
    if (next - at > 40)
      label(sheet, [voice.fault(note)], [at + 8, y + 27], next - at - 14, { fill: ink["ink-2"], size: 11 });
    next = at;
  }
  pen.line(
    [
      [overview.x, y + 36.5],
      [overview.x + overview.width, y + 36.5],
    ],
    { stroke: ink.line },
  );
  drawTicks(sheet, { from, to }, x, y + 36, true);
  pen.box({ x: left, y, width: right - left, height: 36 }, { stroke: ink.ink, width: 1.5 }, 4);
  pen.boxes([{ x: x(now) - 1, y, width: 2, height: 36 }], { fill: ink.accent });
}
