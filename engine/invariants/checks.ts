/**
 * Checks the Raft invariants incrementally against the trace.
 *
 * The checks use only trace events, never a process's internals, and their cost per event does not grow with the log.
 * They stop at the first violation. Their state is plain data, so it is saved and restored with a run's checkpoints.
 */
import type { Message } from "../raft/types.ts";
import type { ReplicaEvent } from "../replica/events.ts";
import type { AnyEvent, TraceEvent } from "../bus/events.ts";
import { ClusterModel, type ClusterModelState } from "./cluster.ts";
import {
  checkAckDurable,
  onOwnVote,
  onPersist,
  onRecoveredDisk,
  onSent,
  onSnapshotTaken,
  onSyncBegan,
  onSynced,
} from "./disks.ts";
import { onHigherTerm, onRole, onTimeoutNow } from "./elections.ts";
import { onCommit, onEntries, onRecoveredCommit, onRecoveredLog, onSnapshot, onTruncated } from "./logs.ts";
import {
  onAnswered,
  onApplied,
  onCommand,
  onConf,
  onMachineRestored,
  onReadAsked,
  onReadConfirmed,
  onRequest,
} from "./machines.ts";
import type { MemberModel } from "./member.ts";
import { type InvariantName, violated, type ViolatedInvariant, type Violation } from "./violation.ts";

export interface ChecksState {
  readonly cluster: ClusterModelState;
  readonly violation: Violation | null;
  readonly panicCommand: number;
}

/** Checks the trace events that are specific to one state machine, such as a key-value store. */
export type MachineCheck = (cluster: ClusterModel, member: MemberModel, event: AnyEvent) => ViolatedInvariant | null;

export class Checks {
  #cluster: ClusterModel;
  /** Caches the member of the last event. Events of one member come in runs, and this is faster than a map lookup. */
  #lastMember: MemberModel | undefined;
  #violation: Violation | null;
  /** The trace event of the last `panic` command, whose panic is not a violation. */
  #panicCommand: number;

  readonly #machine: MachineCheck | null;
  readonly #only: InvariantName | undefined;

  /** @param only ignores the other invariants, to show that this one detects a bug by itself */
  constructor(state: ChecksState | null = null, machine: MachineCheck | null = null, only?: InvariantName) {
    this.#machine = machine;
    this.#only = only;
    this.#cluster = state === null ? new ClusterModel() : ClusterModel.from(state.cluster);
    this.#violation = state?.violation ?? null;
    this.#panicCommand = state?.panicCommand ?? 0;
  }

  /** The first violation, or null. */
  get violation(): Violation | null {
    return this.#violation;
  }

  add(traced: TraceEvent): void {
    if (this.#violation !== null) return;
    const found = this.#check(traced, traced.event);
    if (found === null || found.rule !== (this.#only ?? found.rule)) return;
    this.#violation = { ...found, event: traced.id, at: traced.at, process: traced.process };
  }

  state(): ChecksState {
    return { cluster: this.#cluster.state(), violation: this.#violation, panicCommand: this.#panicCommand };
  }

  #check(traced: TraceEvent, event: AnyEvent): ViolatedInvariant | null {
    if (traced.process === null) {
      if (event.type === "command" && event.command.type === "panic") this.#panicCommand = traced.id;
      if (event.type === "founded") [this.#cluster, this.#lastMember] = [new ClusterModel(), undefined];
      return null;
    }
    const { process } = traced;
    const recent = this.#lastMember;
    const member = recent?.id === process ? recent : this.#cluster.members.get(process);
    if (member === undefined)
      return event.type === "recovered" ? this.#onRecovered(this.#cluster.member(process), event) : null;
    this.#lastMember = member;
    return this.#checkMember(traced, member, event);
  }

  /** The events of every write or heartbeat have their own switch, because dispatch on the type is the main cost. */
  #checkMember(traced: TraceEvent, member: MemberModel, event: AnyEvent): ViolatedInvariant | null {
    const cluster = this.#cluster;
    switch (event.type) {
      case "delivered":
      case "timer-set":
      case "wrote":
      case "stable-advanced":
        return null;
      case "sent":
        return event.copyOf === null && event.body !== null ? onSent(cluster, member, event.body as Message) : null;
      case "persist-begun":
        onPersist(member, event);
        return null;
      case "sync-began":
        onSyncBegan(member, event.token);
        return null;
      case "synced":
        onSynced(member, event.token);
        return null;
      case "entries-shown":
        return onEntries(cluster, member, event.entries);
      case "match-advanced":
        // A leader may count its own entries only once they are durable.
        return event.peer === member.node ? checkAckDurable(member, member.term, event.match) : null;
      case "commit-advanced":
        return onCommit(cluster, member, event);
      case "applied":
        return onApplied(member, event);
      case "command-applied":
        return onCommand(cluster, member, event);
      default:
        return this.#checkRare(traced, member, event);
    }
  }

  #checkRare(traced: TraceEvent, member: MemberModel, event: AnyEvent): ViolatedInvariant | null {
    const cluster = this.#cluster;
    switch (event.type) {
      case "recovered":
        return this.#onRecovered(member, event);
      case "crashed":
        member.goDown();
        return null;
      case "panicked":
        return this.#onPanic(member, traced.cause, event.message);
      case "retired":
        member.goDown();
        member.damaged = true;
        return null;
      case "wiped":
      case "corrupted":
        member.damaged = true;
        return null;
      case "role-changed":
        return onRole(cluster, member, traced.incarnation, event);
      case "higher-term-seen":
        return onHigherTerm(event);
      case "votes-tallied":
        return event.answer && !event.pre && event.from === member.node ? onOwnVote(cluster, member, event.term) : null;
      case "timeout-now-sent":
        return onTimeoutNow(cluster, member, event);
      case "entries-truncated":
        return onTruncated(member, event.from);
      case "snapshot-restoring":
        return onSnapshot(cluster, member, event);
      case "log-compacted":
        member.log.compact(event.upTo.index);
        return null;
      default:
        return this.#checkMachine(member, event);
    }
  }

  #checkMachine(member: MemberModel, event: AnyEvent): ViolatedInvariant | null {
    const cluster = this.#cluster;
    switch (event.type) {
      case "machine-restored":
        return onMachineRestored(cluster, member, event.last.index, event.summary);
      case "snapshot-taken":
        onSnapshotTaken(member, event);
        return null;
      case "conf-change-applied":
        member.confFrom = { index: event.index, applied: true };
        return null;
      case "conf-switched":
        return onConf(cluster, member, event.conf);
      case "request-received":
        onRequest(member, event);
        return null;
      case "request-refused":
        member.forgetRequest(event.client, event.request);
        return null;
      case "request-answered":
        return onAnswered(cluster, member, event);
      case "read-index-asked":
      case "read-index-waits":
        onReadAsked(cluster, member, event.context);
        return null;
      case "read-index-confirmed":
        return onReadConfirmed(cluster, member, event);
      default:
        return this.#machine?.(cluster, member, event) ?? null;
    }
  }

  #onRecovered(member: MemberModel, event: Extract<ReplicaEvent, { type: "recovered" }>): ViolatedInvariant | null {
    const cluster = this.#cluster;
    const { snapshot, entries, commit, summary } = event;
    if (cluster.confs.length === 0 && snapshot.index > 0) cluster.beginAt(snapshot);
    member.up = true;
    member.term = event.term;
    member.confFrom = { index: snapshot.index, applied: false };
    const isFounder = cluster.confs.length === 0 && cluster.members.size === 1;
    const ofLog = onRecoveredLog(cluster, member, snapshot, entries);
    // `--force-new-cluster` declares the founder's log to be the history.
    for (let index = cluster.commit + 1; index <= (isFounder ? commit : 0); index += 1) {
      const link = member.log.at(index);
      if (link !== undefined) cluster.committed.push(link);
    }
    return (
      ofLog ??
      onRecoveredDisk(member, event, member.log) ??
      onRecoveredCommit(cluster, member, commit, snapshot.index) ??
      onMachineRestored(cluster, member, snapshot.index, summary)
    );
  }

  #onPanic(member: MemberModel, cause: number, message: string): ViolatedInvariant | null {
    const excused = member.damaged || (cause !== 0 && cause === this.#panicCommand);
    member.goDown();
    return excused ? null : violated("no-panic", { message });
  }
}
