/** The chain of causes as one unbroken line, and its few sentences where they happened. */
import { least, pairs, sum } from "d3-array";
import { covers } from "../../../../engine/explain.ts";
import type { Box } from "../../../shared/draw/svg.ts";
import { LOST } from "../../../views/cluster/glyphs.ts";
import { drawCargo, drawGlyph, wayOf } from "./messages.ts";
import { around, disc, overlap, type Pen, type Point, type Type } from "./pen.ts";
import { pointOf, type Sheet } from "./sheet.ts";
import { drawWedge } from "./wedges.ts";

const [DISC, LEADING] = [11, 18];

/** Oldest first. A message adds where it left and where it came to, since it may have waited at either end. */
function lineOf(sheet: Sheet, chain: readonly number[]): Point[] {
  const { reader } = sheet;
  return chain.toReversed().flatMap((link) => {
    const type = reader.type(link);
    if (reader.lane(link) < 0 || type === "lost") return [];
    const message = type === "sent" ? reader.messageOf(link) : undefined;
    return [pointOf(sheet, reader.spot(link)), ...(message ? Object.values(wayOf(sheet, message)) : [])];
  });
}

/** @returns the boxes that the line runs through */
export function drawChain(sheet: Sheet, chain: readonly number[]): Box[] {
  const { reader, pen, ink, shown, plot, x } = sheet;
  const line = lineOf(sheet, chain).filter(
    (point, i, all) => point[1] !== all[i - 1]?.[1] || point[1] !== all[i + 1]?.[1],
  );
  const seen = chain.filter((link) => covers(shown, reader.at(link)));
  for (const link of seen.filter((one) => reader.type(one) === "woke")) {
    const [from, { at: to, lane }] = [reader.at(reader.cause(link)), reader.spot(link)];
    const isClients = reader.chart.lanes[lane]?.kind === "client";
    if (isClients && x(to) - x(from) > 30 && sheet.showsEntries) drawWedge(sheet, lane, { from, to }, to, true);
  }
  pen.line(line, { stroke: ink.ink, width: 2.4 });
  for (const message of seen.flatMap((link) => (reader.type(link) === "sent" && reader.messageOf(link)) || [])) {
    const { from, to } = wayOf(sheet, message);
    if (message.lost !== "") drawGlyph(sheet, LOST, to, 1.1, 1);
    else disc(pen, to, 3.5, { fill: ink.ink });
    if (to[0] - from[0] >= 10) sheet.taken.push(around(drawCargo(sheet, message, 1.1, 1), 20));
    sheet.targets.push({ from, to, event: message.ended || message.sent, rank: 0 });
  }
  return pairs(line).flatMap(([[x1, y1], [x2, y2]]) => {
    const count = Math.ceil(Math.abs(y2 - y1) / 12) || 1;
    const [dx, dy] = [(x2 - x1) / count, (y2 - y1) / count];
    const boxes = Array.from({ length: count }, (_, i) =>
      around([x1 + dx * (i + 0.5), y1 + dy * (i + 0.5)], Math.abs(dx) + 6, 12),
    );
    return boxes.filter((box) => overlap(box, plot) > 0);
  });
}

/** Breaks at blanks, and between Chinese characters unless a stop follows. */
export function wrapped(pen: Pick<Pen, "measure">, text: string, room: number, type: Type): string[] {
  const lines = [""];
  for (const word of text.split(/(?<= )|(?<=[\p{sc=Han}，。：；、])(?![，。：；、？”])/u)) {
    const line = lines.pop() ?? "";
    lines.push(
      ...(line !== "" && pen.measure((line + word).trim(), type) > room ? [line.trim(), word] : [line + word]),
    );
  }
  return lines;
}

interface Caption {
  readonly box: Box;
  readonly lines: readonly string[];
  /** Where its number stands, and where its words begin. */
  readonly number: Point;
  readonly left: number;
}

export function drawSteps(sheet: Sheet, avoided: readonly Box[]): void {
  const { answer, pen, ink, voice, shown, plot, hasCaptions } = sheet;
  const type = { fill: ink.ink, size: 14 };
  const steps = (answer?.steps ?? []).flatMap((step, i) => {
    const spot = pointOf(sheet, step);
    return covers(shown, step.at)
      ? [
          {
            count: i + 1,
            hasMark: step.phrase.says === "crashes",
            spot,
            places: placesFor(sheet, spot, hasCaptions ? voice.say(step.phrase) : "", type),
          },
        ]
      : [];
  });
  const spots = steps.map(({ spot }) => around(spot, 16));
  const placed: (Caption | undefined)[] = [];
  const covered = (box: Box, others: readonly Box[]): number => sum(others, (other) => overlap(box, other));
  // The second round lets the first make room for the last.
  for (const [i, { spot, places }] of [...steps.entries(), ...steps.entries()]) {
    const captions = placed.flatMap((other, j) => (other && j !== i ? [other.box] : []));
    const [others, marks] = [[...spots, ...captions], sheet.taken.filter((box) => overlap(box, around(spot, 2)) === 0)];
    placed[i] = least(places, ({ box, number, lines }) => {
      const outside = box.width * box.height - overlap(box, plot);
      const leader = around(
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
        4 * covered(box, sheet.taken) +
        covered(box, avoided) +
        5 * far +
        30 * lines.length +
        (box.width * box.height) / 40
      );
    });
  }
  for (const [i, { spot, hasMark }] of steps.entries()) {
    pen.line([spot, placed[i]?.number ?? spot], { stroke: ink.ink, dash: [2, 2] });
    if (!hasMark) disc(pen, spot, 4, { fill: ink.paper, stroke: ink.ink, width: 2 });
  }
  for (const [i, caption] of placed.entries()) if (caption) drawCaption(sheet, caption, steps[i]?.count ?? 0, type);
}

function placesFor({ pen, band }: Sheet, [x, y]: Point, text: string, type: Type): Caption[] {
  return (text === "" ? [0] : [400, 280, 170]).flatMap((room) => {
    const lines = wrapped(pen, text, room, type);
    const words = Math.max(...lines.map((line) => pen.measure(line, type)));
    const [width, height] = [2 * DISC + (words && words + 12), lines.length * LEADING + 4];
    const tops = [4, 22, 46, 72, 100, 135].flatMap((gap) => [y - band / 2 - gap - height, y + band / 2 + gap]);
    return tops.flatMap((top) =>
      [0, 30].flatMap((aside): Caption[] => [
        {
          lines,
          box: { x: x + aside - DISC, y: top, width, height },
          number: [x + aside, top + DISC],
          left: x + aside + DISC + 6,
        },
        {
          lines,
          box: { x: x - aside + DISC - width, y: top, width, height },
          number: [x - aside, top + DISC],
          left: x - aside + DISC - width + 6,
        },
      ]),
    );
  });
}

function drawCaption({ pen, ink }: Sheet, { box, lines, number, left }: Caption, count: number, type: Type): void {
  pen.box(box, { fill: ink.paper, alpha: 0.88 }, DISC);
  disc(pen, number, DISC, { fill: ink.ink });
  pen.text(String(count), number, { fill: ink.paper, size: 13, bold: true, centred: true });
  for (const [row, line] of lines.entries()) pen.text(line, [left, number[1] + row * LEADING], type);
}
