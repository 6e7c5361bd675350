/** Explains elections: why a server won or stepped down, why there is no leader, and why a vote was refused. */
import type { Micros } from "../base/units.ts";
import type { ChartBand } from "../chart/chart.ts";
import { cell, firstRow } from "../chart/table.ts";
import type { Note } from "../trace/view.ts";
import { type AnswerPhrase, type ExplanationStep, type Reasons, stepAt } from "./answer.ts";
import { campaignCause, causeSteps, lastQuorum, stepDownCause, vacancyCause } from "./causes.ts";
import { longestObstacle, reconnectionStep, serversOf } from "./obstacles.ts";
import { quorumAt } from "./quorum.ts";
import type { ChartReader } from "./reader.ts";

const isTimeout = ({ what, figures }: Note): boolean =>
  what.endsWith("election-started") && figures["rule"] === "election-timeout";
/** Parses the term from a log position written as "term/index". */
const termIn = (place: unknown): number => Number.parseInt(String(place), 10);

interface Timeout {
  readonly causes: readonly (ExplanationStep | undefined)[];
  readonly step: ExplanationStep | undefined;
  readonly isFirst: boolean;
  /** When the last message that reset the timer was sent. */
  readonly since: Micros;
}

/** The election timeout that led to this event, if the nearest timer on its causal chain is an election timer. */
export function timeoutBefore(reader: ChartReader, event: number): Timeout | undefined {
  const woke = reader.chain(event).find((link) => reader.type(link) === "woke") ?? 0;
  const { at, lane } = reader.spot(woke);
  if (!reader.notesIn(at, at).some((note) => isTimeout(note) && reader.cause(note.event) === woke)) return undefined;
  const { timers, bands } = reader.chart;
  const from = timers.from.findLast((set, row) => set < at && timers.lane[row] === lane) ?? at;
  const leadership = bands.findLast((band) => band.kind === "leader" && band.from < at);
  const retries = reader.bandsAt(at - 1, "candidate").some((band) => band.lane === lane);
  const isFirst = !reader.notesIn(Math.min(from, leadership?.to ?? 0), at - 1).some(isTimeout);
  const kind = retries ? "triesAgain" : isFirst ? "silenceFirst" : "silence";
  return {
    isFirst,
    since: reader.messageOf(reader.cause(woke))?.sentAt ?? from,
    step: stepAt(reader, woke, { kind, who: reader.id(lane), span: at - from }),
    causes: causeSteps(reader, campaignCause(reader, reader.id(lane), at)),
  };
}

export function whyWon(reader: ChartReader, { event, process, figures }: Note): Reasons {
  const [who, term] = [process ?? "", Number(figures["term"])];
  const timeout = timeoutBefore(reader, event);
  const causes = causeSteps(reader, campaignCause(reader, who, reader.at(event)));
  // Raft only stands in for an ensemble's protocol, so its timers and terms would be no true reason.
  if (reader.chart.account.isEnsemble)
    return {
      title: { kind: "whyLeads", who, term },
      gist: { kind: "elected" },
      steps: [...causes, stepAt(reader, event, { kind: "title", event })],
      ends: [timeout ? [event, timeout.since] : [event]],
    };
  const along = reader.notesAlong(reader.chain(event, timeout?.step?.at));
  const vote = along.findLast((note) => note.what === "voted" && note.figures["term"] === term);
  const [theirs, ours] = [termIn(vote?.figures["last"]), termIn(vote?.figures["ours"])];
  const title = { kind: "whyWon", who, term } as const;
  const wins = stepAt(reader, event, { kind: "wins", who, term, count: Number(figures["granted"]) });
  if (timeout === undefined) {
    const noted = along.findLast(({ what }) => what === "timeout-now-received")?.event ?? event;
    const steps = [...causes, noted === event ? undefined : stepAt(reader, noted), wins];
    return { title, gist: { kind: "event", event: noted }, steps, ends: [[event]] };
  }
  // If both logs end in the same term, they did not decide the election and are not mentioned.
  const logs =
    vote === undefined || theirs === ours
      ? []
      : [
          stepAt(reader, reader.cause(reader.cause(vote.event)), { kind: "asks", who, term: theirs }),
          stepAt(reader, vote.event, { kind: "votes", who: vote.process ?? "", term: ours }),
        ];
  const rival = reader
    .notesIn(timeout.since, reader.at(event))
    .findLast((note) => note.what === "vote-refused" && note.figures["for"] !== who);
  return {
    title,
    gist: { kind: timeout.isFirst ? (theirs > ours ? "wonFirstNewer" : "wonFirst") : "wonLater" },
    steps: [...causes, timeout.step, ...(rival && !timeout.isFirst ? [stepAt(reader, rival.event)] : logs), wins],
    ends: [[event, timeout.since]],
  };
}

/** The title names the term, because the same server may vote for that candidate in the next one. */
export function refusalTitle({ process, figures }: Note): AnswerPhrase {
  return { kind: "whyRefused", who: process ?? "", other: String(figures["for"]), term: Number(figures["term"]) };
}

export function whyRefused(reader: ChartReader, note: Note): Reasons {
  const { event, figures } = note;
  const timeout = timeoutBefore(reader, event);
  const asked = reader.messageOf(reader.cause(event))?.sentAt ?? note.at;
  const causes = timeout?.causes ?? causeSteps(reader, campaignCause(reader, String(figures["for"]), asked));
  // The fault that cost the candidate an entry may also have cost it the heartbeats.
  const grounds = groundsOf(reader, note).filter((step) => causes.every((cause) => cause?.at !== step?.at));
  return {
    title: refusalTitle(note),
    gist: { kind: "rule", note },
    steps: [...causes, ...grounds, timeout?.step, stepAt(reader, event)],
    ends: [[event, timeout?.since ?? note.at]],
  };
}

/** The reason for a refusal: the voter's earlier vote, or the log entry that the candidate lacks. */
function groundsOf(reader: ChartReader, { at, process, figures }: Note): (ExplanationStep | undefined)[] {
  if (figures["rule"] === "one-vote-a-term") {
    const isVote = (note: Note): boolean => note.what === "voted" || note.what === "became-candidate";
    const vote = reader
      .notesIn(0, at)
      .findLast((note) => isVote(note) && note.process === process && note.figures["term"] === figures["term"]);
    return vote === undefined ? [] : [stepAt(reader, vote.event)];
  }
  const [last] = reader.logAt(reader.laneOf(process), at, 1);
  if (figures["rule"] !== "log-up-to-date" || last === undefined) return [];
  const origin = reader.copies("index", last.index).find(({ term }) => term === last.term) ?? last;
  return [
    longestObstacle(reader, reader.laneOf(figures["for"]), [origin.lane], { from: origin.from, to: at }),
    stepAt(reader, last.began, { kind: "appends", who: process ?? "", term: last.term, entry: last.label }),
  ];
}

export function whySteppedDown(reader: ChartReader, note: Note): Reasons {
  const { at, lane } = reader.spot(note.event);
  const from = reader.bandsAt(at - 1, "leader").find((band) => band.lane === lane)?.from ?? at;
  const successor = reader.bandsAt(at, "leader").findLast((band) => band.lane !== lane && band.from > from);
  const message = reader.messageOf(reader.cause(note.event));
  const cause =
    successor && message
      ? campaignCause(reader, reader.id(successor.lane), successor.from)
      : stepDownCause(reader, reader.id(lane), at, message !== undefined);
  // A return with a higher term already says that the member was reconnected.
  const noted =
    message === undefined || (successor === undefined && cause?.obstacles[0]?.kind === "return")
      ? []
      : [successor && stepAt(reader, successor.began), reconnectionStep(reader, message.from, lane, { from, to: at })];
  return {
    title: { kind: "whySteppedDown", who: reader.id(lane) },
    gist: { kind: "rule", note },
    steps: [...causeSteps(reader, cause), ...noted, stepAt(reader, note.event)],
    ends: [message === undefined ? [note.event] : [note.event, message.sentAt]],
  };
}

export function whyNoLeader(reader: ChartReader, at: Micros): Reasons {
  const led = lastQuorum(reader, at);
  const notes = reader.notesIn(Math.min(led === undefined ? 0 : (led.to ?? at), at), at);
  const candidacy = notes.findLast(({ what }) => what === "became-candidate" || what === "became-pre-candidate");
  const { lost, faults } = quorumAt(reader, at);
  const campaign = candidacy && campaignCause(reader, candidacy.process ?? "", at);
  // A member that was told to campaign does not explain where the last leader went.
  const cause = campaign === undefined || campaign.is === "asked" ? vacancyCause(reader, led, at) : campaign;
  const named = causeSteps(reader, cause);
  const isNew = (step: ExplanationStep | undefined): boolean => named.every((one) => one?.at !== step?.at);
  const causes = [...named, ...(lost ? faults.filter(isNew) : [])];
  const disks = slowDisks(reader, at).filter(isNew);
  const pending = disks.length > 0 ? "votesWaitForDisk" : cause?.hasLateVotes ? "lateVotes" : "noMajorityYet";
  const waiting = candidacy ? pending : "noTimerYet";
  const { steps, ends } = candidacy === undefined ? nextTimer(reader, at) : voteTally(reader, candidacy, at);
  if (reader.chart.account.isEnsemble)
    return { title: { kind: "whyNoLeader" }, gist: lost ?? { kind: "notElectedYet" }, steps: causes, ends };
  return {
    title: { kind: "whyNoLeader" },
    gist: lost ?? { kind: waiting },
    steps: [...causes, ...(lost || !candidacy ? [] : disks), ...steps],
    ends,
  };
}

/** The servers that are waiting for a slow disk. A vote is sent only once it is on disk. */
function slowDisks(reader: ChartReader, at: Micros): ExplanationStep[] {
  const { lane, from, to, size } = reader.chart.syncs;
  const isSlow = (id: string): boolean =>
    reader.faults.findLast((note) => note.what.startsWith("disk-") && note.process === id && note.at <= at)?.what ===
    "disk-slow";
  const steps = new Map<string, ExplanationStep>();
  for (let row = 0; row < size && cell(from, row) <= at; row += 1) {
    const [who, span] = [reader.id(cell(lane, row)), at - cell(from, row)];
    if (cell(to, row) > at && isSlow(who) && !steps.has(who))
      steps.set(who, { at: cell(from, row), lane: cell(lane, row), phrase: { kind: "diskPending", who, span } });
  }
  return [...steps.values()];
}

/** The current tally of an election. A vote counts once it has reached the candidate. */
function voteTally(reader: ChartReader, candidacy: Note, at: Micros): Pick<Reasons, "steps" | "ends"> {
  const [who, candidate] = [candidacy.process ?? "", reader.laneOf(candidacy.process)];
  const answers = reader
    .notesIn(candidacy.at, at)
    .filter(({ figures }) => figures["for"] === who && figures["term"] === candidacy.figures["term"]);
  const yes = answers.filter(({ what }) => what === (candidacy.what === "became-candidate" ? "voted" : "pre-voted"));
  const count = 1 + yes.filter((vote) => hasArrived(reader, vote, candidate, at)).length;
  const refusal = answers.findLast(({ what }) => what === "vote-refused");
  const tally: ExplanationStep = { at, lane: candidate, phrase: { kind: "hasVotes", who, count } };
  const steps = [timeoutBefore(reader, candidacy.event)?.step, refusal && stepAt(reader, refusal.event), tally];
  return { steps, ends: [[(refusal ?? answers.at(-1) ?? candidacy).event]] };
}

function hasArrived(reader: ChartReader, vote: Note, candidate: number, at: Micros): boolean {
  const { from, to, sentAt, size } = reader.chart.messages;
  const voter = reader.laneOf(vote.process);
  for (
    let row = firstRow(size, (one) => cell(sentAt, one) >= vote.at);
    row < size && cell(sentAt, row) <= at;
    row += 1
  ) {
    const reply = from[row] === voter && to[row] === candidate ? reader.message(row) : undefined;
    if (reply?.kind === "vote-granted" && reply.lost === "" && reply.endsAt <= at) return true;
  }
  return false;
}

function nextTimer(reader: ChartReader, at: Micros): Pick<Reasons, "steps" | "ends"> {
  const { lane, from, to, firesAt, size } = reader.chart.timers;
  let next = -1;
  for (let row = 0; row < size && cell(from, row) <= at; row += 1)
    if (cell(to, row) > at && !(cell(firesAt, next) <= cell(firesAt, row))) next = row;
  if (next < 0) return { steps: [], ends: [] };
  const phrase = { kind: "timerLeft", who: reader.id(cell(lane, next)), span: cell(firesAt, next) - at } as const;
  return {
    steps: [{ at, lane: cell(lane, next), phrase }],
    ends: [[reader.serverEventAt(cell(from, next)), cell(from, next) - 1]],
  };
}

export function whyPrimary(reader: ChartReader, { lane, began, from }: ChartBand): Reasons {
  const who = reader.id(lane);
  const before = reader.chart.bands.findLast((band) => band.kind === "primary" && band.from < from);
  const fault =
    before && longestObstacle(reader, before.lane, serversOf(reader, before.lane), { from: from - 1, to: from });
  const order = reader.messageOf(reader.cause(began));
  const becomes = { kind: "title", event: began } as const;
  const steps = [fault, stepAt(reader, order?.sent ?? reader.cause(began)), stepAt(reader, began, becomes)];
  return {
    title: { kind: "whyPrimary", who },
    gist: fault && before.lane !== lane ? { kind: "tookOver", who: reader.id(before.lane) } : becomes,
    steps,
    ends: [[began]],
  };
}

/** Explains how a leader became stale without noticing. Empty if it is not stale. */
export function staleLeaderSteps(reader: ChartReader, lane: number, at: Micros): (ExplanationStep | undefined)[] {
  const leaderships = reader.bandsAt(at, "leader");
  const successor = leaderships.at(-1);
  if (successor === undefined || successor.lane === lane || leaderships.every((leadership) => leadership.lane !== lane))
    return [];
  return [
    longestObstacle(reader, lane, [successor.lane], { from: successor.from, to: at }),
    stepAt(reader, successor.began),
  ];
}
