/** Explains why a log entry was overwritten or is missing from a new leader's log. */
import type { Micros } from "../base/units.ts";
import { type ChartBand, covers } from "../chart/chart.ts";
import { type Reasons, stepAt } from "./answer.ts";
import { timeoutBefore } from "./elections.ts";
import { idsOf, longestObstacle, reconnectionStep, serversOf } from "./obstacles.ts";
import type { ChartReader, EntryCopy } from "./reader.ts";

/** The first entry with a client's value among those that this event truncated, or else the first of them. */
export function entryLostBy(reader: ChartReader, event: number): EntryCopy | undefined {
  const gone = reader.copies("ended", event);
  return gone.find(({ label }) => label !== "") ?? gone[0];
}

/** The committed entry, if any, that is missing from the first leader elected after an invariant violation. */
export function entryLostInViolation(reader: ChartReader): EntryCopy | undefined {
  const leadership = reader.chart.bands.find(
    ({ kind, from }) => kind === "leader" && from >= (reader.chart.violation?.at ?? Infinity),
  );
  const commit = leadership && reader.notesIn(0, leadership.from - 1).findLast(({ what }) => what === "committed");
  if (leadership === undefined || commit === undefined) return undefined;
  const copies = reader.copies("index", Number(commit.figures["index"]));
  const theirs = copies.find((copy) => reader.id(copy.lane) === commit.process && covers(copy, commit.at));
  return theirs && lostTo(reader, leadership, theirs);
}

/** This copy as lost to the current leader, if that was elected in a later term without it. */
export function entryLostToLeader(reader: ChartReader, copy: EntryCopy, at: Micros): EntryCopy | undefined {
  const leadership = reader.bandsAt(at, "leader").findLast(({ term = 0 }) => term > copy.term);
  return leadership && lostTo(reader, leadership, copy);
}

function lostTo(reader: ChartReader, leadership: ChartBand, entry: EntryCopy): EntryCopy | undefined {
  const { lane, from, began } = leadership;
  const own = reader.copies("index", entry.index).find((copy) => copy.lane === lane && covers(copy, from - 1));
  // If the leader's log starts after the entry, the entry is in its snapshot.
  const [last] = reader.logAt(lane, from - 1, 1);
  const isKept = own === undefined ? (last?.index ?? Infinity) > entry.index : own.term === entry.term;
  return isKept ? undefined : { ...entry, to: from, ended: began };
}

/** The leadership that began with this event, or whose message caused it. */
function leadershipBehind(reader: ChartReader, event: number): ChartBand | undefined {
  const append = reader.messageOf(reader.cause(event));
  const begun = reader.chart.bands.find(({ began }) => began === event);
  return begun ?? (append && reader.bandsAt(append.sentAt, "leader").find((band) => band.lane === append.from));
}

export function whyEntryLost(reader: ChartReader, lost: EntryCopy): Reasons | undefined {
  const { index, term, label: entry, lane, ended, to } = lost;
  const leadership = leadershipBehind(reader, ended);
  if (leadership === undefined) return undefined;
  const all = reader.copies("index", index).filter(({ from }) => from <= to);
  const copies = all.filter((copy) => copy.term === term);
  const [origin = lost, last = lost] = [copies[0], copies.at(-1)];
  const { spread, isCommitted, isOnMost } = replicationOf(reader, lost, copies);
  const rival = all.find((copy) => copy.lane === leadership.lane && copy.term > term && copy.from < leadership.from);
  // An entry stored on a majority can be overwritten only by one from a later term: Figure 8 of the Raft paper.
  const isOutranked = isOnMost && rival !== undefined;
  const decisive =
    reader.chart.bands.find((band) => !isOutranked && band.kind === "leader" && band.term === rival?.term) ??
    leadership;
  const stores = ({ began, lane, term, label }: EntryCopy) =>
    stepAt(reader, began, { kind: "appends", who: reader.id(lane), term, entry: label });
  const hindered = (until: number) =>
    longestObstacle(reader, origin.lane, [decisive.lane], { from: origin.from, to: Math.max(origin.from, until) });
  const kind = isOutranked ? "winsByNewer" : "winsWithout";
  const overwritten = [
    reconnectionStep(reader, leadership.lane, lane, { from: decisive.from, to }),
    stepAt(reader, ended, { kind: "overwrites", who: reader.id(lane), other: reader.id(leadership.lane), entry }),
  ];
  return {
    title: { kind: ended === leadership.began ? "whyLeaderLacks" : "whyEntryLost", entry },
    gist: { kind: isCommitted ? "committedYetLost" : "neverCommitted" },
    steps: [
      isOnMost || isCommitted ? stores(origin) : undefined,
      isOutranked ? stores(rival) : (hindered(origin.from) ?? hindered(decisive.from)),
      isOutranked && isCommitted
        ? stepAt(reader, last.began, { kind: "spreads", who: reader.id(last.lane), entry })
        : undefined,
      spread,
      stepAt(reader, decisive.began, { kind, who: reader.id(decisive.lane), term: decisive.term ?? 0, entry }),
      ...(ended === leadership.began ? [] : overwritten),
    ],
    ends: [
      [
        ended,
        decisive === leadership
          ? (timeoutBefore(reader, leadership.began)?.since ?? leadership.from - 1)
          : leadership.from,
      ],
    ],
  };
}

/** How far the entry was replicated, and whether it was committed. */
function replicationOf(reader: ChartReader, lost: EntryCopy, copies: readonly EntryCopy[]) {
  const { index, term, label: entry, to } = lost;
  const holders = [...new Set(copies.map(({ lane }) => lane))];
  const isOnMost = 2 * holders.length > serversOf(reader).length;
  const commits = reader
    .notesIn(copies[0]?.from ?? 0, to)
    .filter(({ what, figures }) => what === "committed" && Number(figures["index"]) >= index);
  const commit = commits.find(({ at, process }) =>
    copies.some((copy) => reader.id(copy.lane) === process && covers(copy, at)),
  );
  if (commit === undefined) {
    const phrase = { kind: "reachesOnly", who: idsOf(reader, holders), count: holders.length, entry } as const;
    return { isOnMost, isCommitted: false, spread: stepAt(reader, (copies.at(-1) ?? lost).began, phrase) };
  }
  const who = commit.process ?? "";
  const isOld = reader.bandsAt(commit.at, "leader").some((band) => reader.id(band.lane) === who && band.term !== term);
  return {
    isOnMost,
    isCommitted: true,
    spread: stepAt(reader, commit.event, { kind: isOld ? "commitsOld" : "commits", who, entry }),
  };
}
