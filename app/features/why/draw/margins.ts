/** Who each lane is, and its log: how it ends before the window and after, and what came and went between. */
import { cell, covers } from "../../../../engine/explain.ts";
import { around } from "./pen.ts";
import { isFree, LOG_WIDTH, type Sheet, shortened } from "./sheet.ts";

export function drawNames(sheet: Sheet): void {
  const { pen, ink, lanes, reader, voice, frame, plot, pitch, hasLogs } = sheet;
  const room = plot.x - frame.x - 10 - (hasLogs ? LOG_WIDTH : 0);
  const type = { fill: ink.ink, size: Math.min(13, Math.round(pitch) + 1), bold: true, centred: true };
  for (const lane of lanes) {
    const [at, kind] = [[frame.x + 1 + room / 2, sheet.y(lane)] as const, reader.chart.lanes[lane]?.kind];
    const name = shortened(sheet, voice.name(lane), room - 8, type);
    if (pitch >= 34 && (kind === "server" || kind === "client"))
      pen.box(
        around(at, Math.max(30, pen.measure(name, type) + 10), 30),
        { fill: ink.raised, stroke: ink.following, width: 1.5 },
        kind === "server" ? 15 : 7,
      );
    pen.text(name, at, type);
  }
}

export function drawLogs(sheet: Sheet): void {
  const { pen, ink, lanes, reader, voice, plot, shown } = sheet;
  const servers = lanes.filter((lane) => reader.chart.lanes[lane]?.kind === "server");
  const { detail } = reader.chart;
  const sides = [
    [voice.words.logsBefore, plot.x - LOG_WIDTH, shown.from],
    [voice.words.logsAfter, plot.x + plot.width + 8, shown.to],
  ] as const;
  for (const [title, left, at] of sides.filter((side) => side[2] >= detail.from && side[2] < detail.to)) {
    const drawn = servers.filter((lane) => drawLog(sheet, lane, left, at));
    if (drawn.length > 0) pen.text(title, [left, sheet.y(servers[0] ?? 0) - 26], { fill: ink["ink-3"], size: 12 });
  }
}

/** As many of the last entries as fit. @returns whether there are any */
function drawLog(sheet: Sheet, lane: number, left: number, at: number): boolean {
  const { pen, ink, reader, band, shown } = sheet;
  const [y, room] = [sheet.y(lane), LOG_WIDTH - 6];
  const type = { fill: ink["on-term"], size: 12, bold: true, centred: true };
  const cells = reader.logAt(lane, at, 4).map((copy) => {
    const text = shortened(sheet, copy.label || "·", room - 12, type);
    return { ...copy, text, width: Math.max(20, pen.measure(text, type) + 8) };
  });
  while (cells.reduce((all, { width }) => all + width + 2, 0) > room) cells.shift();
  if ((cells[0]?.index ?? 1) > 1) pen.text("‹", [left - 4, y], { ...type, fill: ink["ink-2"] });
  let x = left;
  for (const { text, width, term, to, began, ended } of cells) {
    const [middle, goes] = [[x + width / 2, y] as const, to <= shown.to];
    pen.box(
      around(middle, width, band),
      { fill: ink.series(term), ...(goes && { stroke: ink.harm, width: 2, dash: [3, 2] }) },
      4,
    );
    pen.text(text, middle, type);
    sheet.targets.push({ from: middle, to: middle, event: goes ? ended : began, rank: 0 });
    x += width + 2;
  }
  return cells.length > 0;
}

/** Pixels of width that each needs to itself. */
const ENTRY_ROOM = 40;

/** Above a lane, each write where it was stored, and struck out where it was dropped. */
export function drawEntries(sheet: Sheet): void {
  const { pen, ink, reader, shown, plot, band, pitch, taken } = sheet;
  const { size, from, to, label } = reader.chart.entries;
  const rows: number[] = [];
  for (let row = 0; row < size && rows.length * ENTRY_ROOM <= plot.width; row += 1)
    if (label[row] !== 0 && (covers(shown, cell(from, row)) || covers(shown, cell(to, row)))) rows.push(row);
  if (rows.length * ENTRY_ROOM > plot.width || pitch < 44) return;
  const type = { fill: ink["on-term"], size: 12, bold: true, centred: true };
  for (const copy of rows.map((row) => reader.copy(row))) {
    const text = shortened(sheet, copy.label, 60, type);
    const width = Math.max(18, pen.measure(text, type) + 8);
    for (const event of reader.type(copy.ended) === "entries-truncated" ? [copy.began, copy.ended] : [copy.began]) {
      const isEnd = event === copy.ended;
      const at = [
        sheet.x(reader.at(event)) + (isEnd ? -1 : 1) * (width / 2 + 1),
        sheet.y(copy.lane) - band / 2 - 10,
      ] as const;
      const box = around(at, width, 16);
      if (!isFree(box, taken)) continue;
      pen.box(box, { fill: ink.series(copy.term), ...(isEnd && { stroke: ink.harm, width: 1.5 }) }, 4);
      pen.text(text, at, type);
      if (isEnd)
        pen.line(
          [
            [box.x, box.y + box.height],
            [box.x + width, box.y],
          ],
          { stroke: ink.harm, width: 1.5 },
        );
      taken.push(box);
      sheet.targets.push({ from: at, to: at, event, rank: 0 });
    }
  }
}
