/** The entry point of "Why?": finds the event that a question is about and dispatches to its explanation. */
import type { Micros } from "../base/units.ts";
import { type ChartBand, covers } from "../chart/chart.ts";
import { type Explanation, type ExplanationStep, type Question, type Reasons, stepAt } from "./answer.ts";
import { whyAny } from "./any-event.ts";
import { claimOf, leaderAt } from "./claims.ts";
import { staleLeaderSteps, whyNoLeader, whyPrimary, whyRefused, whySteppedDown, whyWon } from "./elections.ts";
import { entryLostBy, entryLostInViolation, entryLostToLeader, whyEntryLost } from "./entries.ts";
import { grantAt, whyBelieves, whyExpired, whyStaleWrite, whyStillBelieves } from "./locks.ts";
import type { ChartReader, EntryCopy } from "./reader.ts";
import { whyWaits } from "./waiting.ts";

/** Returns null if the subject has not occurred by `now`, or lies outside the chart's detail window. */
export function explain(reader: ChartReader, question: Question, now: Micros): Explanation | null {
  const reasons = reasonsFor(reader, question, question.at ?? now);
  if (reasons === undefined) return null;
  const { title, gist, about } = reasons;
  const present = reasons.steps.filter((step) => step !== undefined);
  const steps = [
    ...new Map<string, ExplanationStep>(present.map((step) => [JSON.stringify(step), step])).values(),
  ].sort((a, b) => a.at - b.at);
  const chains = reasons.ends.map(([event, since]) => reader.chain(event, since ?? steps[0]?.at));
  const claim = claimOf(reader, title, about.event, about.at);
  return { title, gist, steps, chains: chains.filter((chain) => chain.length > 0), claim };
}

function reasonsFor(reader: ChartReader, question: Question, at: Micros): (Reasons & { about: Subject }) | undefined {
  if (question.about === "expiry") {
    const ended = reader.chart.grants.filter(
      ({ ending, to, identity }) => ending === "expired" && to <= at && identity === (question.name ?? identity),
    );
    const grant = ended.sort((a, b) => a.to - b.to).at(-1);
    return grant && { ...whyExpired(reader, grant), about: { event: 0, at: grant.to } };
  }
  // A lock that expires purely by the clock has no trace event.
  if (question.about === "event" && question.event === 0) return reasonsFor(reader, { about: "expiry" }, at);
  const loss = question.about === "entry" ? whyLeaderLacks(reader, question, at) : undefined;
  if (loss !== undefined) return loss;
  const subject = subjectOf(reader, question, at);
  if (subject === undefined)
    return question.about === "leader" ? { ...whyNoLeader(reader, at), about: { event: 0, at } } : undefined;
  if (!reader.has(subject.event)) return undefined;
  const known = specificReasons(reader, subject.event, at) ?? whyAny(reader, subject.event);
  const reasons = question.about === "breach" ? whyViolation(reader, known) : known;
  return reasons && { ...reasons, about: { event: subject.event, at } };
}

type AboutEntry = Extract<Question, { about: "entry" }>;

function copyOf(reader: ChartReader, { id, index }: AboutEntry, at: Micros): EntryCopy | undefined {
  return reader.copies("index", index).findLast((copy) => reader.id(copy.lane) === id && copy.from <= at);
}

/** An entry that can no longer commit is explained by its loss, and not by how it came into the log. */
function whyLeaderLacks(
  reader: ChartReader,
  question: AboutEntry,
  at: Micros,
): (Reasons & { about: Subject }) | undefined {
  const copy = copyOf(reader, question, at);
  const lost = copy && entryLostToLeader(reader, copy, at);
  const reasons = lost && reader.has(lost.ended) ? whyEntryLost(reader, lost) : undefined;
  return lost && reasons && { ...reasons, about: { event: lost.ended, at } };
}

/** @param reasons the explanation of the event at which the invariant was violated */
function whyViolation(reader: ChartReader, reasons: Reasons): Reasons | undefined {
  const { violation } = reader.chart;
  if (violation === null) return undefined;
  const settled = reader.faults.findLast(({ what, at }) => what === "settings-changed" && at <= violation.at);
  const off = settled?.figures["broken"]
    ? stepAt(reader, settled.event, { kind: "ruleOff", rules: String(settled.figures["broken"]) })
    : undefined;
  const lost = entryLostInViolation(reader);
  const loss = lost && whyEntryLost(reader, lost);
  if (loss !== undefined) return { ...loss, steps: [off, ...loss.steps] };
  const [{ event, at }, gist] = [violation, { kind: "breach", violation } as const];
  const before = reasons.steps.filter((step) => step?.at !== at);
  const steps = [off, ...staleLeaderSteps(reader, reader.lane(event), at), ...before, stepAt(reader, event, gist)];
  return { title: { kind: "whyViolation" }, gist, steps, ends: reasons.ends };
}

interface Subject {
  readonly event: number;
  readonly at: Micros;
}

const beginningOf = (span?: Pick<ChartBand, "began" | "from">): Subject | undefined =>
  span && { event: span.began, at: span.from };

/** The event that a question is about. It may lie outside the detail window. */
export function subjectOf(reader: ChartReader, question: Question, at: Micros): Subject | undefined {
  const [{ messages }, { writes }] = [reader.chart, reader.chart.account];
  const latest = (what: string): Subject | undefined => reader.notesIn(0, at).findLast((note) => note.what === what);
  switch (question.about) {
    case "event":
      return { event: question.event, at };
    case "message": {
      const message = reader.message(messages.id.indexOf(question.id));
      return message && { event: message.ended || message.sent, at: message.sentAt };
    }
    case "entry":
      return beginningOf(copyOf(reader, question, at));
    case "process": {
      const bands = reader.chart.bands.filter((band) => reader.id(band.lane) === question.id && covers(band, at));
      // A client's view of the lock is more informative than its being paused or partitioned.
      const ofLock = bands.find(({ kind }) => kind === "holder") ?? bands.find(({ kind }) => kind === "waiting");
      return (
        beginningOf(ofLock ?? bands.at(-1)) ??
        reader.notesIn(0, at).findLast(({ process }) => process === question.id) ??
        lastEventOnLane(reader, question.id, at)
      );
    }
    case "leader":
      return beginningOf(leaderAt(reader, at));
    case "holder": {
      const beliefs = reader.bandsAt(at, "holder");
      return beginningOf(beliefs.findLast(({ lane }) => grantAt(reader, lane, at)) ?? beliefs.at(-1));
    }
    case "lost-write":
      return writes.findLast((write) => write.at <= at && write.fate !== "accepted") ?? latest("truncated");
    case "breach":
      return reader.chart.violation ?? undefined;
    case "refused-vote":
      return latest("vote-refused");
    default:
      return undefined;
  }
}

function lastEventOnLane(reader: ChartReader, id: string, at: Micros): Subject | undefined {
  const { events, first } = reader.chart;
  const row = events.lane.subarray(0, reader.eventFrom(at + 1) - first).lastIndexOf(reader.laneOf(id));
  return row < 0 || reader.laneOf(id) < 0 ? undefined : { event: first + row, at: reader.at(first + row) };
}

/** The specific explanation for this event, if its kind has one. */
function specificReasons(reader: ChartReader, event: number, at: Micros): Reasons | undefined {
  const [{ bands, grants }, { writes }] = [reader.chart, reader.chart.account];
  const band = bands.findLast(({ began }) => began === event);
  if (band?.kind === "holder")
    return (
      (covers(band, at) ? whyStillBelieves(reader, band, at) : undefined) ??
      whyBelieves(reader, band, covers(band, at) ? at : band.from)
    );
  if (band?.kind === "primary") return whyPrimary(reader, band);
  if (band?.kind === "waiting") return whyWaits(reader, band, covers(band, at) ? at : band.from);
  const write = writes.find((one) => one.event === event && one.fate !== "accepted");
  if (write !== undefined) return whyStaleWrite(reader, write);
  const note = reader.note(event);
  switch (note?.what) {
    case "became-leader":
      return whyWon(reader, note);
    case "vote-refused":
      return whyRefused(reader, note);
    case "stepped-down":
      return whySteppedDown(reader, note);
    case "became-follower":
      return bands.some(({ kind, ended }) => kind === "leader" && ended === event)
        ? whySteppedDown(reader, note)
        : undefined;
    case "truncated": {
      const lost = entryLostBy(reader, event);
      return lost && whyEntryLost(reader, lost);
    }
    default: {
      const named = Object.values(note?.figures ?? {});
      const isBare = note === undefined && reader.messageOf(event) === undefined;
      const grant = grants.find(
        ({ ending, to, identity }) =>
          ending === "expired" && to === reader.at(event) && (isBare || named.includes(identity)),
      );
      return grant && whyExpired(reader, grant, event);
    }
  }
}
