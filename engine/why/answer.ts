/** The data types of "Why?" questions and their answers. The page turns them into text. */
import type { Micros } from "../base/units.ts";
import type { ElectionCause } from "../trace/election-cause.ts";
import type { Note, ViolationView } from "../trace/view.ts";
import type { ChartReader, Spot } from "./reader.ts";

/** `at` is the time that the question refers to. Default: the time on screen. */
export type Question = { readonly at?: Micros } & (
  | { readonly about: "event"; readonly event: number }
  | { readonly about: "message"; readonly id: number }
  | { readonly about: "process"; readonly id: string }
  | { readonly about: "entry"; readonly id: string; readonly index: number }
  /** `leader` asks why the leader was elected, or why there is none. The others ask about the latest occurrence. */
  | { readonly about: "leader" | "holder" | "lost-write" | "refused-vote" | "breach" }
  | { readonly about: "expiry"; readonly name?: string }
);

type WithProcess = { readonly who: string };
type WithTwoProcesses = WithProcess & { readonly other: string };
type WithSpan = WithProcess & { readonly span: Micros };
type WithTerm = WithProcess & { readonly term: number };
type Entry = { readonly entry: string };
type None = object;

/** The parameters of each sentence template. `who` and `other` are lane ids, separated by spaces if several. */
export interface Sentences {
  whyThis: None;
  whyWon: WithTerm;
  whyLeads: WithTerm;
  whyNoLeader: None;
  whyRefused: WithTwoProcesses & WithTerm;
  whySteppedDown: WithProcess;
  whyEntryLost: Entry;
  whyUpdateLost: WithProcess;
  whyWriteRefused: WithProcess;
  whyHolds: WithProcess;
  whyBelieves: WithProcess;
  whyWaits: WithProcess;
  whyLockExpired: WithProcess;
  whyWaiterExpired: WithProcess;
  whyLeaseExpired: { readonly owner: string | null };
  whyPrimary: WithProcess;
  whyViolation: None;

  wonFirst: None;
  wonFirstNewer: None;
  wonLater: None;
  elected: None;
  notElectedYet: None;
  noTimerYet: None;
  noMajorityYet: None;
  votesWaitForDisk: None;
  noMajorityLeft: { readonly count: number; readonly of: number };
  neverCommitted: None;
  committedYetLost: None;
  staleWrite: WithTwoProcesses;
  staleRead: WithTwoProcesses;
  staleToken: WithProcess;
  afterExpiry: WithProcess;
  afterLoss: WithProcess;
  afterOther: WithProcess;
  tookOver: WithProcess;
  wasFree: None;
  notGranted: None;
  notRenewed: None;
  notCopied: None;
  notReleased: None;
  notPinged: None;
  fromOutside: None;
  hasLock: WithProcess;
  stuck: WithProcess;
  stuckNoMajority: WithProcess;
  unaware: WithProcess;

  freezes: WithSpan;
  cutFrom: WithTwoProcesses;
  messagesLost: WithTwoProcesses & { readonly count: number };
  lossyLeader: WithProcess;
  slowLeader: WithSpan;
  lateVotes: None;
  silence: WithSpan;
  silenceFirst: WithSpan;
  triesAgain: WithSpan;
  asks: WithTerm;
  votes: WithTerm;
  wins: WithTerm & { readonly count: number };
  hasVotes: WithProcess & { readonly count: number };
  timerLeft: WithSpan;
  appends: WithTerm & Entry;
  reachesOnly: WithProcess & Entry & { readonly count: number };
  commits: WithProcess & Entry;
  commitsOld: WithProcess & Entry;
  winsWithout: WithTerm & Entry;
  winsByNewer: WithTerm & Entry;
  overwrites: WithTwoProcesses & Entry;
  lastRenewal: WithSpan;
  lastCopy: WithSpan;
  leaseCounted: { readonly span: Micros };
  grantedOverdue: WithProcess;
  leaseRestarted: WithSpan;
  untilDeadline: WithSpan;
  deadlinePasses: WithProcess;
  lastPing: WithSpan;
  sessionExpires: WithProcess;
  lockExpires: WithProcess;
  copyExpires: WithProcess;
  waiterExpires: WithProcess;
  letsGo: WithProcess;
  lockGone: WithProcess;
  asksForLock: WithProcess;
  getsLock: WithProcess;
  getsAndWrites: WithProcess;
  writesOver: WithTwoProcesses;
  wakesAndWrites: WithTwoProcesses;
  timerEnds: WithSpan;
  diskTakes: WithSpan;
  diskPending: WithSpan;
  travels: WithTwoProcesses & { readonly span: Micros };
  ruleOff: { readonly rules: string };
  spreads: WithProcess & Entry;
  whyLeaderLacks: Entry;
  mistakes: WithProcess;
  fenceRefuses: WithProcess & { readonly token: string; readonly greatest: string };
}

export type AnswerPhrase =
  | { [Kind in keyof Sentences]: { readonly kind: Kind } & Sentences[Kind] }[keyof Sentences]
  /**
   * Generic phrases: any event, only the first sentence about it, the Raft rule that a note names, an invariant violation, and the cause of an overlap.
   */
  | { readonly kind: "event" | "title"; readonly event: number }
  | { readonly kind: "rule"; readonly note: Note }
  /** The cause of an election, in the words of that election's first step. */
  | { readonly kind: "cause"; readonly cause: ElectionCause }
  | { readonly kind: "breach"; readonly violation: ViolationView }
  | { readonly kind: "overlap"; readonly why: string };

/** One step of an explanation: a phrase, with the time and lane that it refers to. */
export interface ExplanationStep extends Spot {
  readonly phrase: AnswerPhrase;
}

export interface Reasons {
  readonly title: AnswerPhrase;
  /** A one-sentence summary. */
  readonly gist: AnswerPhrase;
  readonly steps: readonly (ExplanationStep | undefined)[];
  /**
   * The events whose causal chains are highlighted, back to `since` (default: the first step). Two chains show a race.
   */
  readonly ends: readonly (readonly [event: number, since?: Micros])[];
}

/** The outcome that an answer explains, as a predicate that can be tested on another run. */
export interface OutcomeTest {
  /** Faults after this instant cannot be its cause. */
  readonly at: Micros;
  /** The start of the other run's detail window. Default: `at - SLACK`. */
  readonly since?: Micros;
  /** `other` must reach `at + SLACK`. */
  holdsIn(other: ChartReader): boolean;
}

export interface Explanation extends Pick<Reasons, "title" | "gist"> {
  /** In chronological order. */
  readonly steps: readonly ExplanationStep[];
  /** Causal chains of event ids. Each event is followed by its cause in the trace. */
  readonly chains: readonly (readonly number[])[];
  readonly claim: OutcomeTest | null;
}

export const titleStep = (reader: ChartReader, event: number): ExplanationStep | undefined =>
  stepAt(reader, event, { kind: "title", event });

export function stepAt(
  reader: ChartReader,
  event: number,
  phrase: AnswerPhrase = { kind: "event", event },
): ExplanationStep | undefined {
  const note = reader.note(event);
  if (note !== undefined) return { at: note.at, lane: reader.laneOf(note.process), phrase };
  return reader.has(event) ? { ...reader.spot(event), phrase } : undefined;
}
