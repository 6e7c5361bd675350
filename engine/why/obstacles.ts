/**
 * Finds the fault that prevented something. Causal chains cannot show this: a leader's crash is not on the causal chain
 * of the next election, yet without it there would have been no election.
 */
import { type ChartBand, type ChartInterval, covers, intersects, OPEN } from "../chart/chart.ts";
import { cell } from "../chart/table.ts";
import { type ExplanationStep, stepAt, titleStep } from "./answer.ts";
import type { ChartReader } from "./reader.ts";

/** The crash, pause or cut that kept `lane` and `others` from communicating for the longest time. */
export function longestObstacle(
  reader: ChartReader,
  lane: number,
  others: readonly number[],
  during: ChartInterval,
): ExplanationStep | undefined {
  const { bands, cuts } = reader.chart;
  const joins = (a: number, b: number): boolean =>
    (a === lane && others.includes(b)) || (b === lane && others.includes(a));
  const outages = bands.filter((band) => isOutage(band) && intersects(band, during));
  const own = [
    ...outages.filter((band) => band.lane === lane),
    ...cuts.filter((cut) => joins(cut.lane, cut.receiver) && intersects(cut, during)),
  ];
  const length = ({ from, to }: ChartInterval): number => Math.min(to, during.to) - Math.max(from, during.from);
  const found = own.length > 0 ? own : outages.filter((band) => others.includes(band.lane));
  const [longest] = found.sort((a, b) => length(b) - length(a) || b.from - a.from);
  if (longest !== undefined) return isOutage(longest) ? outageStep(reader, longest) : cutStep(reader, longest, lane);
  return lostMessageStep(reader, joins, during) ?? slownessStep(reader, [lane, ...others], during);
}

export function isOutage({ kind }: ChartBand): boolean {
  return kind === "down" || kind === "paused";
}

export function outageStep(
  reader: ChartReader,
  { kind, lane, from, to, began }: ChartBand,
): ExplanationStep | undefined {
  if (kind !== "paused" || to === OPEN) return titleStep(reader, began);
  return stepAt(reader, began, { kind: "freezes", who: reader.id(lane), span: to - from });
}

/** Describes a partition from its minority side, where the diagram marks it. */
export function cutStep(
  reader: ChartReader,
  { began, from, lane: sender, receiver }: ChartBand,
  near: number,
): ExplanationStep {
  const { bands, cuts, lanes } = reader.chart;
  const sides = bands.filter((band) => band.kind === "isolated" && band.began === began).map((band) => band.lane);
  const lostBy = (lane: number): number[] =>
    cuts.flatMap((cut) => (cut.lane === lane && covers(cut, from) && lanes[cut.receiver]?.used ? cut.receiver : []));
  const far = near === sender ? receiver : sender;
  const lane = sides.includes(near) || !sides.includes(far) ? near : far;
  const others = sides.includes(lane) ? lostBy(lane) : [far];
  const together = sides.filter((side) => idsOf(reader, lostBy(side)) === idsOf(reader, others));
  const who = idsOf(reader, together.length > 0 ? together : [lane]);
  return { at: from, lane, phrase: { kind: "cutFrom", who, other: idsOf(reader, others) } };
}

export function idsOf(reader: ChartReader, lanes: readonly number[]): string {
  return lanes
    .toSorted((a, b) => a - b)
    .map((lane) => reader.id(lane))
    .join(" ");
}

export function serversOf({ chart }: ChartReader, but = -1): number[] {
  return chart.lanes.flatMap(({ kind, used }, lane) => (kind === "server" && used && lane !== but ? [lane] : []));
}

/** The end of the cut, crash or pause that separated two processes, if it ended within this interval. */
export function reconnectionStep(
  reader: ChartReader,
  sender: number,
  receiver: number,
  { from, to }: ChartInterval,
): ExplanationStep | undefined {
  const { cuts, bands } = reader.chart;
  const ended = (one: ChartInterval): boolean => from <= one.to && one.to <= to;
  const cut = cuts.findLast((one) => one.lane === sender && one.receiver === receiver && ended(one));
  const outage = bands.findLast((band) => band.lane === receiver && isOutage(band) && ended(band));
  if (outage !== undefined && outage.to > (cut?.to ?? 0)) return titleStep(reader, outage.ended);
  return cut && { at: cut.to, lane: receiver, phrase: { kind: "event", event: cut.ended } };
}

/** Messages that were lost, or were still held at the end of the interval. */
export function lostMessageStep(
  reader: ChartReader,
  joins: (a: number, b: number) => boolean,
  during: ChartInterval,
): ExplanationStep | undefined {
  const { size, lost, from, to, sentAt, leftAt } = reader.chart.messages;
  const rows: number[] = [];
  for (let row = 0; row < size && cell(sentAt, row) < during.to; row += 1) {
    const fails = lost[row] !== 0 || cell(leftAt, row) > during.to;
    if (fails && cell(sentAt, row) >= during.from && joins(cell(from, row), cell(to, row))) rows.push(row);
  }
  const first = reader.message(rows[0] ?? -1);
  if (first === undefined) return undefined;
  const count = rows.filter((row) => from[row] === first.from && to[row] === first.to).length;
  return stepAt(reader, first.sent, {
    kind: "messagesLost",
    who: reader.id(first.from),
    other: reader.id(first.to),
    count,
  });
}

/** A slow disk, a clock change or a slow link. */
function slownessStep(
  reader: ChartReader,
  lanes: readonly number[],
  { from, to }: ChartInterval,
): ExplanationStep | undefined {
  const isOurs = (id: unknown): boolean => lanes.includes(reader.laneOf(id));
  const note = reader.notesIn(0, to).findLast(({ what, at, process, figures }) => {
    if (what === "disk-waits") return at + Number(figures["ms"]) * 1_000 > from && isOurs(process);
    if (what === "clock") return at >= from && isOurs(process);
    return (
      ["link-slow", "link-lossy", "link-changed"].includes(what) && isOurs(figures["from"]) && isOurs(figures["to"])
    );
  });
  return note === undefined || note.what === "link-changed" ? undefined : stepAt(reader, note.event);
}
