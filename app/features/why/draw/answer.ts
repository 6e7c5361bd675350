/** Draws an answer: its causal chain as one line, and its numbered steps where they happened. */
import { least, pairs, sum } from "d3-array";
import { covers } from "../../../../engine/api/explain.ts";
import type { Rect } from "../../../shared/draw/svg.ts";
import { LOST } from "../../../views/live/cluster/glyphs.ts";
import { drawPayload, drawGlyph, endpointsOf } from "./messages.ts";
import { boxAt, disc, overlap, type Renderer, type XY, type CanvasTextStyle } from "./renderer.ts";
import { pointOf, type DrawContext } from "./context.ts";
import { drawWedge } from "./wedges.ts";

const [DISC_RADIUS, LINE_HEIGHT] = [11, 18];

/** Oldest first. A message adds its departure and arrival points, because it may have waited at either end. */
function lineOf(ctx: DrawContext, chain: readonly number[]): XY[] {
  const { reader } = ctx;
  return chain.toReversed().flatMap((link) => {
    const type = reader.type(link);
    if (reader.lane(link) < 0 || type === "lost") return [];
    const message = type === "sent" ? reader.messageOf(link) : undefined;
    return [pointOf(ctx, reader.spot(link)), ...(message ? Object.values(endpointsOf(ctx, message)) : [])];
  });
}

/** @returns the boxes that the line runs through */
export function drawChain(ctx: DrawContext, chain: readonly number[]): Rect[] {
  const { reader, gfx, colors, shown, plot, x } = ctx;
  const line = lineOf(ctx, chain).filter(
    (point, i, all) => point[1] !== all[i - 1]?.[1] || point[1] !== all[i + 1]?.[1],
  );
  const seen = chain.filter((link) => covers(shown, reader.at(link)));
  for (const link of seen.filter((one) => reader.type(one) === "woke")) {
    const [from, { at: to, lane }] = [reader.at(reader.cause(link)), reader.spot(link)];
    const isClients = reader.chart.lanes[lane]?.kind === "client";
    if (isClients && x(to) - x(from) > 30 && ctx.showsEntries) drawWedge(ctx, lane, { from, to }, to, true);
  }
  gfx.line(line, { stroke: colors.ink, width: 2.4 });
  for (const message of seen.flatMap((link) => (reader.type(link) === "sent" && reader.messageOf(link)) || [])) {
    const { from, to } = endpointsOf(ctx, message);
    if (message.lost !== "") drawGlyph(ctx, LOST, to, 1.1, 1);
    else disc(gfx, to, 3.5, { fill: colors.ink });
    if (to[0] - from[0] >= 10) ctx.taken.push(boxAt(drawPayload(ctx, message, 1.1, 1), 20));
    ctx.targets.push({ from, to, event: message.ended || message.sent, rank: 0 });
  }
  return pairs(line).flatMap(([[x1, y1], [x2, y2]]) => {
    const count = Math.ceil(Math.abs(y2 - y1) / 12) || 1;
    const [dx, dy] = [(x2 - x1) / count, (y2 - y1) / count];
    const boxes = Array.from({ length: count }, (_, i) =>
      boxAt([x1 + dx * (i + 0.5), y1 + dy * (i + 0.5)], Math.abs(dx) + 6, 12),
    );
    return boxes.filter((box) => overlap(box, plot) > 0);
  });
}

/** Wraps at spaces, and between Chinese characters unless punctuation follows. */
export function wrapText(gfx: Pick<Renderer, "measure">, text: string, room: number, type: CanvasTextStyle): string[] {
  const lines = [""];
  for (const word of text.split(/(?<= )|(?<=[\p{sc=Han}，。：；、])(?![，。：；、？”])/u)) {
    const line = lines.pop() ?? "";
    lines.push(
      ...(line !== "" && gfx.measure((line + word).trim(), type) > room ? [line.trim(), word] : [line + word]),
    );
  }
  return lines;
}

interface Caption {
  readonly box: Rect;
  readonly lines: readonly string[];
  /** The position of the step's number, and the left edge of its text. */
  readonly number: XY;
  readonly left: number;
}

export function drawSteps(ctx: DrawContext, avoided: readonly Rect[]): void {
  const { answer, gfx, colors, narrator, shown, plot, hasCaptions } = ctx;
  const type = { fill: colors.ink, size: 14 };
  const steps = (answer?.steps ?? []).flatMap((step, i) => {
    const spot = pointOf(ctx, step);
    return covers(shown, step.at)
      ? [
          {
            count: i + 1,
            hasMark: "event" in step.phrase && ctx.reader.note(step.phrase.event)?.what === "crashed",
            spot,
            places: captionCandidates(ctx, spot, hasCaptions ? narrator.phrase(step.phrase) : "", type),
          },
        ]
      : [];
  });
  const spots = steps.map(({ spot }) => boxAt(spot, 16));
  const placed: (Caption | undefined)[] = [];
  const covered = (box: Rect, others: readonly Rect[]): number => sum(others, (other) => overlap(box, other));
  // A second pass lets earlier captions move out of the way of later ones.
  for (const [i, { spot, places }] of [...steps.entries(), ...steps.entries()]) {
    const captions = placed.flatMap((other, j) => (other && j !== i ? [other.box] : []));
    const [others, marks] = [[...spots, ...captions], ctx.taken.filter((box) => overlap(box, boxAt(spot, 2)) === 0)];
    placed[i] = least(places, ({ box, number, lines }) => {
      const outside = box.width * box.height - overlap(box, plot);
      const leader = boxAt(
        [(number[0] + spot[0]) / 2, (number[1] + spot[1]) / 2],
        Math.abs(number[0] - spot[0]) / 3 + 2,
        Math.abs(number[1] - spot[1]),
      );
      const far = Math.hypot(number[0] - spot[0], number[1] - spot[1]);
      return (
        40 * outside +
        12 * covered(box, others) +
        4 * covered(leader, captions) +
        3 * covered(leader, marks) +
        4 * covered(box, ctx.taken) +
        covered(box, avoided) +
        5 * far +
        30 * lines.length +
        (box.width * box.height) / 40
      );
    });
  }
  for (const [i, { spot, hasMark }] of steps.entries()) {
    gfx.line([spot, placed[i]?.number ?? spot], { stroke: colors.ink, dash: [2, 2] });
    if (!hasMark) disc(gfx, spot, 4, { fill: colors.paper, stroke: colors.ink, width: 2 });
  }
  for (const [i, caption] of placed.entries()) if (caption) drawCaption(ctx, caption, steps[i]?.count ?? 0, type);
}

function captionCandidates({ gfx, band }: DrawContext, [x, y]: XY, text: string, type: CanvasTextStyle): Caption[] {
  return (text === "" ? [0] : [400, 280, 170]).flatMap((room) => {
    const lines = wrapText(gfx, text, room, type);
    const textWidth = Math.max(...lines.map((line) => gfx.measure(line, type)));
    const [width, height] = [2 * DISC_RADIUS + (textWidth && textWidth + 12), lines.length * LINE_HEIGHT + 4];
    const tops = [4, 22, 46, 72, 100, 135].flatMap((gap) => [y - band / 2 - gap - height, y + band / 2 + gap]);
    return tops.flatMap((top) =>
      [0, 30].flatMap((aside): Caption[] => [
        {
          lines,
          box: { x: x + aside - DISC_RADIUS, y: top, width, height },
          number: [x + aside, top + DISC_RADIUS],
          left: x + aside + DISC_RADIUS + 6,
        },
        {
          lines,
          box: { x: x - aside + DISC_RADIUS - width, y: top, width, height },
          number: [x - aside, top + DISC_RADIUS],
          left: x - aside + DISC_RADIUS - width + 6,
        },
      ]),
    );
  });
}

function drawCaption(
  { gfx, colors }: DrawContext,
  { box, lines, number, left }: Caption,
  count: number,
  type: CanvasTextStyle,
): void {
  gfx.box(box, { fill: colors.paper, alpha: 0.88 }, DISC_RADIUS);
  disc(gfx, number, DISC_RADIUS, { fill: colors.ink });
  gfx.text(String(count), number, { fill: colors.paper, size: 13, bold: true, centred: true });
  for (const [row, line] of lines.entries()) gfx.text(line, [left, number[1] + row * LINE_HEIGHT], type);
}
