/** Reduces trace events to the view of each member: role, term, log, timers and disk. */
import type { Micros } from "../../base/units.ts";
import type { ConfState, NodeId } from "../../raft/types.ts";
import type { EntryShown, ReplicaEvent } from "../../replica/events.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { AnyEvent, TraceEvent, SimulatorEvent } from "../../bus/events.ts";
import { type Ballot, type ConfView, type MemberView, newMember, type TimerView } from "../../trace/view.ts";
import type { Clients } from "./clients.ts";
import type { Logs } from "./logs.ts";
import { entryText, type Notes, reasonParams } from "./notes.ts";

/** A mutable member view. `progress` is updated in place, because a leader changes it five times per write. */
export type MemberDraft = { -readonly [K in keyof Omit<MemberView, "progress">]: MemberView[K] } & {
  progress: Record<string, ProgressShown> | null;
};
type ProgressShown = NonNullable<MemberView["progress"]>[string];
type ReplicaEventOf<Type extends ReplicaEvent["type"]> = Extract<ReplicaEvent, { type: Type }>;

interface TrackedMember {
  readonly draft: MemberDraft;
  /** Whether it changed since the last delta. */
  changed: boolean;
}

export class MemberViews {
  readonly #members = new Map<ProcessId, TrackedMember>();
  /** Caches the member of the last event. Events of one member come in runs, and this is faster than a map lookup. */
  #recent: TrackedMember | undefined;
  #gone: ProcessId[] = [];
  /** The last fsync that has ended. It matters only within its own round, so a checkpoint leaves it out. */
  #syncedMember: MemberDraft | undefined;
  #syncedAt: Micros = -1;
  readonly #logs: Logs;
  readonly #clients: Clients;
  readonly #notes: Notes;
  /** Number of role changes so far. */
  roles: number;

  constructor(parts: { logs: Logs; clients: Clients; notes: Notes }, members: readonly MemberView[], roles: number) {
    this.#logs = parts.logs;
    this.#clients = parts.clients;
    this.#notes = parts.notes;
    this.roles = roles;
    for (const member of members) this.#members.set(member.id, { draft: copyOf(member), changed: false });
  }

  /** Returns the member's mutable view and marks it changed, or null if `id` is not a member. */
  draft(id: ProcessId): MemberDraft | null {
    const recent = this.#recent;
    const kept = recent?.draft.id === id ? recent : this.#members.get(id);
    if (kept === undefined) return null;
    this.#recent = kept;
    kept.changed = true;
    return kept.draft;
  }

  all(): MemberView[] {
    return Array.from(this.#members.values(), ({ draft }) => viewOf(draft));
  }

  takeChanges(): { readonly members: MemberView[]; readonly gone: ProcessId[] } {
    const members: MemberView[] = [];
    for (const kept of this.#members.values()) {
      if (kept.changed) members.push(viewOf(kept.draft));
      kept.changed = false;
    }
    // A machine may be retired and spawned again between two deltas.
    const gone = this.#gone.filter((id) => !this.#members.has(id));
    this.#gone = [];
    return { members, gone };
  }

  state(): MemberView[] {
    return Array.from(this.#members.values(), ({ draft }) => copyOf(draft));
  }

  spawn(traced: TraceEvent, id: ProcessId): void {
    this.#members.set(id, { draft: newMember(id), changed: true });
    this.#logs.reset(id, 0);
    this.#notes.addCommandNote(traced);
  }

  retire(id: ProcessId): void {
    this.#recent = undefined;
    this.#members.delete(id);
    this.#logs.remove(id);
    this.#gone.push(id);
  }

  /**
   * Handles the events of every write or heartbeat, nine in ten of all. A string switch tests its cases in order, so
   * these have their own.
   *
   * @returns false for any other event
   */
  addFrequent(traced: TraceEvent, member: MemberDraft, event: AnyEvent): boolean {
    switch (event.type) {
      case "timer-set":
        if (event.timer === "election" && member.role === "leader") return true;
        member.timer = this.#timerAfter(member, event, traced.at);
        return true;
      case "wrote":
        member.diskBytes += event.bytes;
        return true;
      case "persist-begun":
      case "woke":
        return true;
      case "sync-began":
        member.fsyncs += 1;
        return true;
      case "synced":
        member.fsyncs = Math.max(0, member.fsyncs - 1);
        this.#syncedMember = member;
        this.#syncedAt = traced.at;
        return true;
      case "entries-shown":
        this.#append(traced, member, event.entries);
        return true;
      case "stable-advanced":
        member.durable = event.to;
        return true;
      case "commit-advanced":
        member.commit = event.to;
        this.#clients.onCommit(member, this.#logs);
        if (member.role === "leader") this.#notes.add(traced, "committed", { index: event.to });
        return true;
      case "conf-change-applied":
        member.applied = event.index;
        return true;
      case "applied":
        member.applied = event.to;
        return true;
      case "command-applied":
        member.applied = event.index;
        member.value = event.summary;
        return true;
      case "match-advanced":
        setProgress(member, event.peer, event);
        return true;
      default:
        return false;
    }
  }

  /** A member drops its ticks while it waits for an fsync. Its timer then goes on with a later deadline. */
  #timerAfter(member: MemberDraft, { timer: kind, firesIn }: ReplicaEventOf<"timer-set">, at: Micros): TimerView {
    const timer = { kind, setAt: at, firesAt: at + firesIn };
    const before = member.timer;
    const goesOn = this.#syncedAt === at && this.#syncedMember === member && before?.kind === kind;
    return goesOn ? { ...timer, stop: stopOf(before, "disk") } : timer;
  }

  /** Handles the simulator's lifecycle and disk events for a member. */
  addRunState(traced: TraceEvent, member: MemberDraft, event: AnyEvent): void {
    switch (event.type) {
      case "booted":
        member.incarnation = traced.incarnation;
        member.diskBytes = event.bytes;
        member.panic = null;
        return;
      case "crashed":
      case "panicked":
        return this.#onDown(member, event);
      case "paused":
        member.timer &&= { ...member.timer, stop: stopOf(member.timer, "pause") };
        return;
      case "wiped":
        member.diskBytes = 0;
        return this.#truncateLog(member, 1);
      case "truncated-file":
      case "removed-file":
        member.diskBytes -= event.bytes;
        return;
      default:
        return;
    }
  }

  add(traced: TraceEvent, member: MemberDraft, event: AnyEvent): void {
    switch (event.type) {
      case "recovered":
        return this.#onRecovery(traced, member, event);
      case "role-changed":
        return this.#onRoleChange(traced, member, event);
      case "leader-changed":
        member.leader = processOf(event.leader);
        if (event.leader === null || processOf(event.leader) === member.id) return;
        return this.#notes.add(traced, "leader-known", { leader: event.leader, term: event.term });
      case "conf-switched":
        member.conf = confView(event.conf);
        return this.#confNote(traced, member);
      case "entries-truncated":
        return this.#onTruncate(traced, member, event.from);
      case "progress-changed":
        return setProgress(member, event.peer, event.after);
      case "log-compacted":
        return this.#logs.compact(member.id, event.upTo.index);
      case "snapshot-restored":
        this.#logs.reset(member.id, event.snapshot.index);
        member.lastIndex = event.snapshot.index;
        member.commit = event.snapshot.index;
        member.durable = event.snapshot.index;
        return;
      case "machine-restored":
        member.applied = event.last.index;
        member.value = event.summary;
        return this.#notes.add(traced, "snapshot-installed", { index: event.last.index });
      case "request-received":
        return this.#clients.onRequestReceived(event);
      default:
        this.#addElection(traced, member, event);
    }
  }

  #addElection(traced: TraceEvent, member: MemberDraft, event: AnyEvent): void {
    switch (event.type) {
      case "election-started": {
        const term = event.term + 1;
        const what = event.pre ? "pre-election-started" : "election-started";
        return this.#notes.add(traced, what, { term, ...reasonParams(event.why) });
      }
      case "vote-asked":
        member.ballots = { ...member.ballots, [event.to]: "asked" };
        return;
      case "votes-tallied":
        member.ballots = Object.fromEntries(event.answers.map(({ id, granted }) => [id, ballot(granted)]));
        return;
      case "vote-cast":
        if (!event.pre) member.votedFor = processOf(event.candidate);
        return this.#notes.add(traced, event.pre ? "pre-voted" : "voted", {
          for: event.candidate,
          term: event.askedTerm,
          last: entryText(event.theirs),
          ours: entryText(event.ours),
        });
      case "vote-refused":
      case "vote-ignored":
        return this.#notes.add(traced, event.type, {
          for: event.candidate,
          term: event.askedTerm,
          ...reasonParams(event.why),
        });
      case "step-down":
        return this.#notes.add(traced, "stepped-down", { term: event.term, ...reasonParams(event.why) });
      case "higher-term-seen":
        return this.#notes.add(traced, "higher-term", { from: event.message.from, term: event.message.term });
      default:
        this.#noteOnly(traced, event);
    }
  }

  /** Handles events that produce a note but do not change the member's view. */
  #noteOnly(traced: TraceEvent, event: AnyEvent): void {
    const notes = this.#notes;
    switch (event.type) {
      case "append-refused": {
        const figures = { from: event.from, index: event.why.prev.index, ...reasonParams(event.why) };
        return notes.add(traced, "append-refused", figures);
      }
      case "campaign-refused":
      case "proposal-dropped":
      case "conf-change-refused":
      case "transfer-dropped":
      case "read-index-waits":
        return notes.add(traced, event.type, reasonParams(event.why));
      case "snapshot-taken":
        return notes.add(traced, "snapshot-taken", { index: event.last.index, bytes: event.bytes });
      case "snapshot-sent":
        return notes.add(traced, "snapshot-sent", { to: event.to, index: event.snapshot.index });
      case "transfer-started":
        return notes.add(traced, "transfer-started", { to: event.to, term: event.term });
      case "transfer-aborted":
        if (this.#hasTakenOver(event)) return notes.add(traced, "transfer-done", { to: event.to });
        return notes.add(traced, event.type, { to: event.to, ...reasonParams(event.why) });
      case "transfer-refused":
        return notes.add(traced, event.type, { to: event.to, ...reasonParams(event.why) });
      case "timeout-now-received":
        return notes.add(traced, "timeout-now-received", { from: event.from });
      case "read-answered":
        return notes.add(traced, "read-answered", { index: event.index, mode: event.mode, client: event.client });
      default:
        return;
    }
  }

  /** Raft also clears a transfer that has worked: the leader then adopts the term in which its successor campaigns. */
  #hasTakenOver({ to, term, why }: ReplicaEventOf<"transfer-aborted">): boolean {
    const successor = this.#members.get(to as string as ProcessId)?.draft;
    const campaigns = successor?.term === term && (successor.role === "candidate" || successor.role === "leader");
    return why.rule === "role-changed" && campaigns;
  }

  #onDown(member: MemberDraft, event: SimulatorEvent & { type: "crashed" | "panicked" }): void {
    if (member.role !== "follower") this.roles += 1;
    member.role = "follower";
    member.leader = null;
    member.ballots = null;
    member.timer = null;
    member.progress = null;
    member.value = null;
    member.fsyncs = 0;
    member.diskBytes -= event.lostBytes;
    if (event.type === "panicked") member.panic = { message: event.message, stack: event.stack };
    this.#truncateLog(member, member.durable + 1);
  }

  #onRecovery(traced: TraceEvent, member: MemberDraft, event: ReplicaEventOf<"recovered">): void {
    this.#logs.reset(member.id, event.snapshot.index);
    member.term = event.term;
    member.votedFor = processOf(event.vote);
    member.commit = event.commit;
    member.applied = event.snapshot.index;
    member.value = event.summary;
    member.lastIndex = event.snapshot.index;
    this.#append(traced, member, event.entries);
    member.durable = member.lastIndex;
    if (event.tornBytes > 0) this.#notes.add(traced, "torn-record", { bytes: event.tornBytes });
    if (traced.incarnation === 1) return;
    this.#notes.add(traced, "restarted", { incarnation: traced.incarnation, entries: event.entries.length });
  }

  /** The trace reports only changes of a follower's progress, so its first values follow from Figure 2. */
  #onElected(member: MemberDraft): void {
    const { id, term, lastIndex, conf } = member;
    const hasNoOp = this.#logs.cellAt(id, lastIndex)?.term === term;
    const first = { match: 0, next: hasNoOp ? lastIndex : lastIndex + 1 };
    const peers = conf === null ? [] : [...conf.voters, ...conf.votersOutgoing, ...conf.learners];
    member.timer = null;
    member.progress = Object.fromEntries(peers.filter((peer) => peer !== id).map((peer) => [peer, first]));
  }

  #onRoleChange(traced: TraceEvent, member: MemberDraft, event: ReplicaEventOf<"role-changed">): void {
    const { role, from, term } = event;
    if (term > member.term) member.votedFor = null;
    if (role !== from) this.roles += 1;
    member.role = role;
    member.term = term;
    member.progress = null;
    if (role === "candidate") member.votedFor = member.id;
    member.ballots = role === "candidate" || role === "pre-candidate" ? { [member.id]: "asked" } : null;
    if (role === "leader") this.#onElected(member);
    if (role === "follower" && from === "follower") return;
    // A pre-candidate asks for votes in the next term without incrementing its own.
    this.#notes.add(traced, `became-${role}`, {
      term: role === "pre-candidate" ? term + 1 : term,
      ...reasonParams(event.why),
    });
  }

  #append(traced: TraceEvent, member: MemberDraft, entries: readonly EntryShown[]): void {
    for (const entry of entries) {
      this.#logs.append(member.id, entry);
      member.lastIndex = entry.index;
      if (entry.request !== null) this.#clients.onEntryAppended(entry.request, entry.term, entry.index);
    }
    if (entries.length === 0 || member.role !== "leader") return;
    this.#notes.add(traced, "appended", { index: member.lastIndex, count: entries.length });
  }

  #onTruncate(traced: TraceEvent, member: MemberDraft, from: number): void {
    const count = member.lastIndex - from + 1;
    member.durable = Math.min(member.durable, from - 1);
    this.#truncateLog(member, from);
    this.#notes.add(traced, "truncated", { index: from, count });
  }

  /** Truncates the log from `index` on. */
  #truncateLog(member: MemberDraft, index: number): void {
    if (!this.#logs.cut(member.id, index)) return;
    member.lastIndex = index - 1;
    member.durable = Math.min(member.durable, member.lastIndex);
  }

  /** Every member switches configuration when it applies the entry, so only the leader's switch gets a note. */
  #confNote(traced: TraceEvent, { id, role, conf, applied }: MemberView): void {
    if (role !== "leader" || conf === null) return;
    this.#notes.add(traced, conf.votersOutgoing.length > 0 ? "conf-joint" : "conf-switched", {
      voters: conf.voters.join(" "),
      outgoing: conf.votersOutgoing.join(" "),
      change: this.#logs.cellAt(id, applied)?.label ?? "",
      learners: [...conf.learners, ...conf.learnersNext].join(" "),
    });
  }
}

function copyOf(member: MemberView): MemberDraft {
  return { ...member, progress: member.progress === null ? null : { ...member.progress } };
}

/** Returns a copy for publishing, in which a learner has the role "learner". */
function viewOf(member: MemberView): MemberView {
  const view = copyOf(member);
  if (view.role === "follower" && view.conf?.learners.includes(view.id) === true) view.role = "learner";
  return view;
}

function confView({ voters, votersOutgoing, learners, learnersNext }: ConfState): ConfView {
  const ids = (nodes: readonly NodeId[]): ProcessId[] => nodes.map((node) => node as string as ProcessId);
  return {
    voters: ids(voters),
    votersOutgoing: ids(votersOutgoing),
    learners: ids(learners),
    learnersNext: ids(learnersNext),
  };
}

function setProgress(member: MemberDraft, peer: NodeId, { match, next }: ProgressShown): void {
  member.progress ??= {};
  member.progress[peer] = { match, next };
}

function ballot(granted: boolean | null): Ballot {
  return granted === null ? "asked" : granted ? "granted" : "refused";
}

function processOf(node: NodeId | null): ProcessId | null {
  return node as string | null as ProcessId | null;
}

function stopOf({ stop, setAt }: TimerView, by: "disk" | "pause"): NonNullable<TimerView["stop"]> {
  return { by, restartedAt: stop?.restartedAt ?? setAt };
}
