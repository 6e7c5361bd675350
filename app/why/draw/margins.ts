/** Beside the lanes: who each is, and how its log ends where the window begins and where it ends. */
import { around } from "./pen.ts";
import { LOG_WIDTH, type Sheet, shortened } from "./sheet.ts";

export function drawNames(sheet: Sheet): void {
  const { pen, ink, lanes, reader, voice, frame, plot, pitch, hasLogs } = sheet;
  const room = plot.x - frame.x - 10 - (hasLogs ? LOG_WIDTH : 0);
  const type = { fill: ink.ink, size: pitch < 20 ? 11 : 13, bold: true, centred: true };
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
