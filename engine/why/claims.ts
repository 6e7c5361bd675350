/** Turns the outcome that an answer explains into a predicate, to test whether it also occurs in another run. */
import { type Micros, SECOND } from "../base/units.ts";
import { type ChartBand, covers } from "../chart/chart.ts";
import type { AnswerPhrase, OutcomeTest } from "./answer.ts";
import { entryLostInViolation } from "./entries.ts";
import type { ChartReader } from "./reader.ts";

/** Omitting a fault shifts every later timer a little, so the same outcome still counts if it is this much later. */
export const SLACK: Micros = 2 * SECOND;

/** The number of times that something happened, up to an instant. */
type Count = (reader: ChartReader, until: Micros) => number;

const STATES: Partial<Record<AnswerPhrase["kind"], ChartBand["kind"]>> = {
  whyHolds: "holder",
  whyBelieves: "holder",
  whyWaits: "waiting",
  whyPrimary: "primary",
};

/**
 * @param event the event that the answer is about, or 0
 * @param at when it happened; for a state, the instant that was asked about
 * @returns null for a plain event, such as one heartbeat, which has no counterpart in another run
 */
export function claimOf(reader: ChartReader, title: AnswerPhrase, event: number, at: Micros): OutcomeTest | null {
  if (title.kind === "whyNoLeader") return { at, holdsIn: (other) => leaderAt(other, at) === undefined };
  const lost = title.kind === "whyLeaderLacks" ? entryLostInViolation(reader) : undefined;
  if (lost !== undefined)
    return {
      at: lost.to,
      since: reader.chart.detail.from,
      holdsIn: (other) => entryLostInViolation(other)?.label === lost.label,
    };
  const kind = STATES[title.kind];
  const band = reader.chart.bands.findLast((one) => one.began === event && one.kind === kind);
  if (band !== undefined) return sameStateTest(reader, band, covers(band, at) ? at : band.from);
  const when = reader.has(event) ? reader.at(event) : at;
  const count = countOf(reader, title, event);
  return count && { at: when, holdsIn: (other) => count(other, when + SLACK) >= count(reader, when) };
}

/** The leader or primary at a given time. A paused leader does not count. */
export function leaderAt(reader: ChartReader, at: Micros): ChartBand | undefined {
  const paused = reader.bandsAt(at, "paused").map(({ lane }) => lane);
  return reader
    .bandsAt(at, "leader", "primary")
    .findLast(({ lane, kind }) => kind === "primary" || !paused.includes(lane));
}

/** Claims that the process is in this state over the same period. A belief must also be equally right or wrong. */
function sameStateTest(reader: ChartReader, { kind, lane, from }: ChartBand, at: Micros): OutcomeTest {
  const isGranted = ({ chart }: ChartReader, when: Micros): boolean =>
    kind === "holder" && chart.grants.some((grant) => grant.lane === lane && covers(grant, when));
  const isTwin = (band: ChartBand): boolean =>
    band.kind === kind && band.lane === lane && band.from <= from + SLACK && band.to > at;
  return {
    at,
    holdsIn: (other) =>
      other.chart.bands.some(
        (band) => isTwin(band) && isGranted(other, Math.max(at, band.from)) === isGranted(reader, at),
      ),
  };
}

function countOf(reader: ChartReader, title: AnswerPhrase, event: number): Count | null {
  const lane = "who" in title ? reader.laneOf(title.who) : -1;
  switch (title.kind) {
    case "whyLeads":
    case "whyWon":
      return ({ chart }, until) =>
        chart.bands.filter(
          (band) => band.kind === "leader" && band.lane === lane && band.term === title.term && band.from <= until,
        ).length;
    case "whyLockExpired":
    case "whyWaiterExpired":
      return ({ chart }, until) =>
        chart.grants.filter((grant) => grant.ending === "expired" && grant.lane === lane && grant.to <= until).length;
    case "whyLeaseExpired":
      return ({ chart }, until) =>
        chart.grants.filter(
          ({ isLease, client, ending, to }) => isLease && client === title.owner && ending === "expired" && to <= until,
        ).length;
    case "whyUpdateLost":
      return ({ chart }, until) =>
        chart.account.writes.filter((write) => write.fate === "stale" && write.at <= until).length;
    case "whyWriteRefused":
      return ({ chart }, until) =>
        chart.account.writes.filter(
          (write) => write.fate === "refused" && write.client === title.who && write.at <= until,
        ).length;
    case "whyViolation":
      return ({ chart }, until) => Number(chart.violation !== null && chart.violation.at <= until);
    default: {
      const note = reader.note(event);
      if (note === undefined || reader.faults.includes(note)) return null;
      return (other, until) =>
        Number(
          other
            .notesIn(note.at - SLACK, until)
            .some(({ what, process }) => what === note.what && process === note.process),
        );
    }
  }
}
