/**
 * The view model of a simulation at one instant, and the deltas that carry it to the page.
 *
 * It is plain data with no layout: a message has send and arrival times, not coordinates. The trace reducer
 * (`run/fold/`) is the only writer, and the page mirrors it with `applyDelta`.
 */
import type { Micros } from "../base/units.ts";
import type { LinkEnds, LinkQuality, MessageId, ProcessId, RaftSettings } from "../bus/command.ts";
import type { NoteCategory } from "../bus/note-category.ts";
import type { CostView } from "./cost.ts";
import type { LinksView } from "./links.ts";
import type { Span } from "./spans.ts";
import type { Timing } from "./timing.ts";
import type { TopologyView } from "./topology.ts";
import type { ProcessLiveness } from "./liveness.ts";
import type { PartChange, PartChanges, PartsShown, TableChange } from "./part.ts";

export type MemberRole = "follower" | "pre-candidate" | "candidate" | "leader" | "learner";

/** One vote as its candidate has counted it. */
export type Ballot = "asked" | "granted" | "refused";

/** An election or heartbeat timer, for the countdown arc. It fires at `firesAt` unless it is reset. */
export interface TimerView {
  readonly kind: "election" | "heartbeat";
  readonly setAt: Micros;
  readonly firesAt: Micros;
  /** Set if the timer has stood still since a message last restarted it, at `restartedAt`. */
  readonly stop?: { readonly by: "disk" | "pause"; readonly restartedAt: Micros };
}

export interface LogCell {
  readonly term: number;
  /** `no-op`: the entry that a new leader appends; `config`: a membership change. */
  readonly kind: "write" | "no-op" | "config";
  /** A short label, such as the value written or "add learner n6". Empty for a no-op. */
  readonly label: string;
}

export interface MemberView {
  readonly id: ProcessId;
  /** Starts at 1 and increases with each restart. */
  readonly incarnation: number;
  readonly liveness: ProcessLiveness;
  readonly panic: { readonly message: string; readonly stack: string } | null;
  readonly role: MemberRole;
  readonly term: number;
  readonly votedFor: ProcessId | null;
  /** The leader, as far as this member knows. */
  readonly leader: ProcessId | null;
  /** During an election: each member's vote, including the candidate's own. */
  readonly ballots: Readonly<Record<string, Ballot>> | null;
  readonly timer: TimerView | null;
  /** The member's current configuration; null before it has one. */
  readonly conf: ConfView | null;
  readonly commit: number;
  readonly applied: number;
  /** The last log index that is fsynced. */
  readonly durable: number;
  readonly lastIndex: number;
  /** The register's value on this member; null before the first write. */
  readonly value: string | null;
  /** On a leader, the replication progress of each follower. */
  readonly progress: Readonly<Record<string, { readonly match: number; readonly next: number }>> | null;
  /** Fsyncs that were begun and have not ended. */
  readonly fsyncs: number;
  readonly diskBytes: number;
}

/** A configuration; joint while `votersOutgoing` is not empty (thesis §4.3). */
export interface ConfView {
  readonly voters: readonly ProcessId[];
  readonly votersOutgoing: readonly ProcessId[];
  readonly learners: readonly ProcessId[];
  readonly learnersNext: readonly ProcessId[];
}

/** Selects a message's shape, colour and label. Covers Raft messages and client traffic. */
export type FlightKind =
  | "vote-request"
  | "pre-vote-request"
  | "vote-granted"
  | "vote-refused"
  | "append"
  | "append-ok"
  | "append-refused"
  | "heartbeat"
  | "heartbeat-ok"
  | "snapshot"
  | "timeout-now"
  | "forward"
  | "read-index"
  | "read-index-ok"
  | "connect"
  | "request"
  | "response"
  | "close";

export interface Flight {
  readonly id: MessageId;
  readonly kind: FlightKind;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly term: number;
  readonly sentAt: Micros;
  /** The arrival time, also if `lost` (a lost message is drawn up to half way). Null while stalled at its sender. */
  readonly arrivesAt: Micros | null;
  /** When the message was held or stalled; null while it moves. */
  readonly heldAt: Micros | null;
  /** Why the message is lost; null if it will arrive. */
  readonly lost: "cut" | "loss" | "dropped" | "receiver-down" | "closed" | null;
  readonly copyOf: MessageId | null;
  /** The terms of the entries that it carries (an append draws a square for each), at most 8 of them. */
  readonly entryTerms: readonly number[];
  readonly entryCount: number;
  /** Parameters for the label: prev, commit, last, hint, value, error … */
  readonly figures: Readonly<Record<string, string | number>>;
}

/** A client's current step and its recent requests. */
export interface ClientView {
  readonly id: ProcessId;
  readonly liveness: ProcessLiveness;
  /** The label of the current step. */
  readonly step: "idle" | "connect" | "send" | "await" | "back-off";
  readonly member: ProcessId | null;
  /** The last 20 requests, oldest first. */
  readonly requests: readonly RegisterCall[];
}

/** A client's write or read of the replicated register. */
export interface RegisterCall {
  readonly client: ProcessId;
  /** The request's number among those of its client. */
  readonly request: number;
  readonly does: "write" | "read";
  /** Set for a read that the member answers from its own state, which may be stale. */
  readonly serializable?: true;
  readonly member: ProcessId | null;
  /** The value written, or the value read. Null before a read is done, or if the register was never written. */
  readonly value: string | null;
  readonly askedAt: Micros;
  readonly answeredAt: Micros | null;
  /** What the client knows. `unknown`: it gave up waiting, and a write may still happen. */
  readonly outcome: "pending" | "done" | "refused" | "unknown";
  /** The rule by which the request was refused or given up. */
  readonly why: string | null;
  /** A write's log position, once a leader has appended it. */
  readonly entry: { readonly term: number; readonly index: number } | null;
  /** What became of that entry, whatever the client knows. `lost`: a conflicting entry was committed. */
  readonly fate: "undecided" | "committed" | "lost";
}

/** One line of the UI's event log, also shown under the stage and on the timeline. */
export interface Note extends NoteContent {
  /** The id of the trace event that the note describes. */
  readonly event: number;
  readonly at: Micros;
  readonly process: ProcessId | null;
}

export interface NoteContent {
  /** The message key. */
  readonly what: string;
  readonly means: NoteCategory;
  /** A decisive event: Auto speed slows down for it. */
  readonly landmark?: true;
  readonly figures: Readonly<Record<string, string | number | null>>;
}

/** A notable event: a note that changes the course of the run. `n` is its scene number. */
export interface RunScene extends Note {
  readonly n: number;
  /** The quorum after a cluster fault or, for an election, on the candidate's side. */
  readonly quorum: QuorumView | null;
}

/** Voter counts: `together` can reach each other, out of `all`, and a majority is `needs`. */
export interface QuorumView {
  /** The leader that can reach a majority, if any. Any other leader is stale. */
  readonly leader: ProcessId | null;
  readonly together: number;
  readonly all: number;
  readonly needs: number;
}

export interface ClusterStatus {
  /** The leader that reaches a quorum in its term, or the running primary that was promoted last. */
  readonly leader: ProcessId | null;
  /** When `leader` last changed. */
  readonly since: Micros;
  /** Whether any member reaches a quorum. Always false where the servers hold no elections. */
  readonly hasQuorum: boolean;
}

/** A voter's answer to a vote request. A voter that ignores the request sends no reply. */
export interface VoteView {
  readonly at: Micros;
  readonly answer: "granted" | "denied" | "ignored";
  /** Whether the candidate has counted the reply. */
  readonly counted: boolean;
  /** For another member's granted vote, which is sent only once it is saved. A crash before that loses it. */
  readonly disk?: "saving" | "saved" | "lost";
  /** Why the vote was not granted: the `rule`, and the values that it was applied to. */
  readonly reason: NoteContent["figures"] | null;
}

/** One round of RequestVote. `to` is null while the candidate is still counting. */
export interface Candidacy {
  /** The id of the trace event that started it. */
  readonly id: number;
  readonly candidate: ProcessId;
  /** For a pre-vote, the term of the election that would follow. */
  readonly term: number;
  readonly pre: boolean;
  readonly from: Micros;
  readonly to: Micros | null;
  readonly outcome: "open" | "won" | "lost";
  /** The voter sets that each need a majority. A joint configuration has two, the new one first. */
  readonly halves: readonly (readonly ProcessId[])[];
  readonly votes: Readonly<Record<string, VoteView>>;
}

/** An invariant violation: the invariant, the event that violated it, and the values involved. */
export interface ViolationView {
  readonly rule: string;
  readonly event: number;
  readonly at: Micros;
  readonly process: ProcessId | null;
  readonly figures: Readonly<Record<string, number | string | null | readonly string[]>>;
}

/** Disks and links that were slowed down, with their maximum fsync time or latency. */
export interface SlowView {
  readonly disks: readonly { readonly id: ProcessId; readonly takes: Micros }[];
  readonly links: readonly (LinkEnds & { readonly takes: Micros })[];
  /** The running fsyncs that take longer than a heartbeat interval. Those that a member has queued count as one. */
  readonly syncs: readonly RunningSync[];
}

export interface RunningSync {
  readonly id: ProcessId;
  readonly from: Micros;
  readonly to: Micros;
  /** The member's Raft loop waits for it, and so sends nothing and counts no ticks. */
  readonly isSilent: boolean;
  /** The last entry that each of its fsyncs stores, and when that fsync ends. A paused member does not report that. */
  readonly stores: readonly { readonly at: Micros; readonly index: number; readonly term: number }[];
}

/** The voters that answer, while some do not. `engine/run/fold/turnout.ts` has the rule. */
export interface Turnout {
  readonly answering: readonly ProcessId[];
  readonly voters: number;
  readonly needs: number;
  /** Further voters answer, but only after an election timeout. */
  readonly hasLate: boolean;
}

/** A member's place in the newest configuration that any member has applied. */
export interface MemberPlace {
  readonly id: ProcessId;
  readonly is: "voter" | "learner" | "removed";
  /** False from its addition, or the loss of its machine, until a process starts there. A crash does not change it. */
  readonly isStarted: boolean;
}

export interface SimulationView extends PartsShown {
  readonly at: Micros;
  /** Number of simulator events processed. Links and commands use it as a position. */
  readonly n: number;
  readonly members: ReadonlyMap<ProcessId, MemberView>;
  /** Each member's log. The first cell is at `firstIndex`. */
  readonly logs: ReadonlyMap<ProcessId, LogView>;
  readonly clients: ReadonlyMap<ProcessId, ClientView>;
  readonly flights: ReadonlyMap<MessageId, Flight>;
  /** The cut directions, as `linkKey` strings. */
  readonly cuts: ReadonlySet<string>;
  readonly network: LinkQuality;
  readonly links: LinksView;
  readonly topology: TopologyView;
  readonly slow: SlowView;
  /** Empty where the servers hold no elections. A machine that was never added has no place. */
  readonly membership: readonly MemberPlace[];
  /** Null while every voter answers. */
  readonly turnout: Turnout | null;
  readonly cost: CostView;
  readonly recovery: RecoveryView;
  readonly settings: RaftSettings;
  readonly timing: Timing;
  /** The first invariant violation, or null. */
  readonly violation: ViolationView | null;
  readonly status: ClusterStatus;
  /** The account's spans, by id. */
  readonly spans: ReadonlyMap<number, Span>;
  /** The last `CANDIDACIES_KEPT`, oldest first. */
  readonly candidacies: readonly Candidacy[];
  /** The latest notes, oldest first, at most `NOTES_KEPT`. */
  readonly notes: readonly Note[];
  /** Oldest first, as far as `latestScenes` keeps them. */
  readonly scenes: readonly RunScene[];
}

export interface LogView {
  readonly firstIndex: number;
  /** At most `LOG_WINDOW` cells; older ones are dropped. */
  readonly cells: readonly LogCell[];
}

export const NO_STATUS: ClusterStatus = { leader: null, since: 0, hasQuorum: false };
export const LOG_WINDOW = 512;
export const NOTES_KEPT = 200;
const FAULTS_KEPT = 500;
const SCENES_KEPT = 100;
export const CANDIDACIES_KEPT = 100;

/** A live run keeps its latest events, and more of its faults, which the timeline shows for the whole run. */
export function latestScenes(scenes: readonly RunScene[]): RunScene[] {
  return [...scenes.slice(0, -SCENES_KEPT).filter(isFault).slice(-FAULTS_KEPT), ...scenes.slice(-SCENES_KEPT)];
}

/** `cells` replaces the log from index `from` on. */
export interface LogChange {
  readonly from: number;
  readonly firstIndex: number;
  readonly cells: readonly LogCell[];
}

/**
 * The changes since the last delta, as plain JSON. Absent fields are unchanged. If `whole` is set, the delta is a
 * keyframe and replaces the receiver's state.
 */
export interface Delta {
  readonly whole: boolean;
  readonly at: Micros;
  readonly n: number;
  readonly members?: readonly MemberView[];
  readonly gone?: readonly ProcessId[];
  readonly logs?: Readonly<Record<string, LogChange>>;
  readonly clients?: readonly ClientView[];
  readonly flights?: readonly Flight[];
  readonly landed?: readonly MessageId[];
  readonly cuts?: readonly string[];
  readonly network?: LinkQuality;
  readonly links?: LinksView;
  readonly topology?: TopologyView;
  readonly slow?: SlowView;
  readonly membership?: readonly MemberPlace[];
  readonly turnout?: Turnout | null;
  readonly cost?: PartChange<CostView>;
  readonly recovery?: RecoveryView;
  readonly settings?: RaftSettings;
  readonly timing?: Timing;
  readonly violation?: ViolationView | null;
  readonly status?: ClusterStatus;
  readonly spans?: TableChange<Span>;
  /** Replaces the candidacies from the first of these on. */
  readonly candidacies?: readonly Candidacy[];
  readonly notes?: readonly Note[];
  readonly scenes?: readonly RunScene[];
  readonly parts?: PartChanges;
}

export interface RecoveryView {
  /** Machines whose disks were wiped, corrupted or removed, until they catch up or are added again. */
  readonly lost: readonly ProcessId[];
  /** How many times the cluster was restored from a backup. */
  readonly restoreCount: number;
}

/** The view of a member before its first event. */
export function newMember(id: ProcessId): MemberView {
  return {
    id,
    incarnation: 1,
    liveness: "running",
    panic: null,
    role: "follower",
    term: 0,
    votedFor: null,
    leader: null,
    ballots: null,
    timer: null,
    conf: null,
    commit: 0,
    applied: 0,
    durable: 0,
    lastIndex: 0,
    value: null,
    progress: null,
    fsyncs: 0,
    diskBytes: 0,
  };
}

/** Whether a note is about a fault or its repair. */
export function isFault({ means }: { readonly means: NoteCategory }): boolean {
  return means === "harm" || means === "fault";
}
