/** Why an entry that stood in a log is gone. */
import { type Band, covers } from "../chart/chart.ts";
import { type Reasons, stepAt } from "./answer.ts";
import { idsOf, obstacle, reunion, serversOf } from "./obstacles.ts";
import type { Copy, Reader } from "./reader.ts";

/** Of the entries that this event took away, the first that somebody wrote. */
export function entryLostBy(reader: Reader, event: number): Copy | undefined {
  const gone = reader.copies("ended", event);
  return gone.find(({ label }) => label !== "") ?? gone[0];
}

/** If a rule broke and the next leader won without an entry that counted as committed: that entry, as lost there and then. */
export function entryLostInBreach(reader: Reader): Copy | undefined {
  const reign = reader.chart.bands.find(
    ({ kind, from }) => kind === "leads" && from >= (reader.chart.violation?.at ?? Infinity),
  );
  const commit = reign && reader.notesIn(0, reign.from - 1).findLast(({ what }) => what === "committed");
  if (reign === undefined || commit === undefined) return undefined;
  const copies = reader.copies("index", Number(commit.figures["index"]));
  const theirs = copies.find((copy) => reader.id(copy.lane) === commit.process && covers(copy, commit.at));
  const own = copies.find((copy) => copy.lane === reign.lane && covers(copy, reign.from - 1));
  // A log that begins behind it has it in a snapshot.
  const [last] = reader.logAt(reign.lane, reign.from - 1, 1);
  const isKept = own === undefined ? (last?.index ?? Infinity) > (theirs?.index ?? 0) : own.term === theirs?.term;
  return theirs === undefined || isKept ? undefined : { ...theirs, to: reign.from, ended: reign.began };
}

/** The reign that began with this event, or whose message led to it. */
function reignBehind(reader: Reader, event: number): Band | undefined {
  const append = reader.messageOf(reader.cause(event));
  const begun = reader.chart.bands.find(({ began }) => began === event);
  return begun ?? (append && reader.bandsAt(append.sentAt, "leads").find((band) => band.lane === append.from));
}

export function whyEntryLost(reader: Reader, lost: Copy): Reasons | undefined {
  const { index, term, label: entry, lane, ended, to } = lost;
  const reign = reignBehind(reader, ended);
  if (reign === undefined) return undefined;
  const copies = reader.copies("index", index).filter((copy) => copy.term === term && copy.from <= to);
  const [origin = lost] = copies;
  const holders = [...new Set(copies.map((copy) => copy.lane))];
  const commit = reader
    .notesIn(origin.from, to)
    .find(
      ({ what, figures, at, process }) =>
        what === "committed" &&
        Number(figures["index"]) >= index &&
        copies.some((copy) => reader.id(copy.lane) === process && covers(copy, at)),
    );
  const [leader, last = lost] = [reader.id(reign.lane), copies.at(-1)];
  const spread = commit
    ? stepAt(reader, commit.event, { says: "commits", who: commit.process ?? "", entry })
    : stepAt(reader, last.began, { says: "reachesOnly", who: idsOf(reader, holders), count: holders.length, entry });
  const isOnMost = 2 * holders.length > serversOf(reader).length;
  // An entry that most servers hold gives way only to one of a newer term: Figure 8 of the Raft paper.
  const rival = reader
    .copies("index", index)
    .find((copy) => copy.lane === reign.lane && copy.term > term && copy.from < reign.from);
  const hindered =
    obstacle(reader, origin.lane, [reign.lane], { from: origin.from, to: origin.from }) ??
    obstacle(reader, origin.lane, [reign.lane], {
      from: origin.from,
      to: Math.max(origin.from, reign.from),
    });
  return {
    title: { says: "whyEntryLost", entry },
    gist: { says: commit ? "committedYetLost" : "neverCommitted" },
    steps: [
      isOnMost || commit
        ? stepAt(reader, origin.began, { says: "appends", who: reader.id(origin.lane), term, entry })
        : undefined,
      isOnMost && rival
        ? stepAt(reader, rival.began, { says: "appends", who: leader, term: rival.term, entry: rival.label })
        : hindered,
      spread,
      stepAt(reader, reign.began, {
        says: isOnMost && rival ? "winsByNewer" : "winsWithout",
        who: leader,
        term: reign.term ?? 0,
        entry,
      }),
      reunion(reader, reign.lane, lane, { from: reign.from, to }),
      ended === reign.began
        ? undefined
        : stepAt(reader, ended, { says: "overwrites", who: reader.id(lane), other: leader, entry }),
    ],
    ends: [
      [ended, reader.bandsAt(reign.from - 1, "asks").find((band) => band.lane === reign.lane)?.from ?? reign.from],
    ],
  };
}
