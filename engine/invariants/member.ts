/**
 * The invariant checker's model of one member: its log in memory, its log on disk, and its role.
 *
 * It is built from the trace alone. The disk follows the `persist-begun`, `sync-began` and `synced` events.
 */
import { removeAt } from "../base/lists.ts";
import { Tail, type TailState } from "../base/tail.ts";
import type { ConfState, HardState, LogIndex, NodeId, RaftRole, Term } from "../raft/types.ts";
import type { ProcessId } from "../bus/command.ts";
import { type ChainLink, ROOT } from "./hash-chain.ts";

export interface CheckedLogState {
  readonly base: ChainLink;
  readonly links: TailState<ChainLink>;
}

/** The log after `base`, which is the last entry compacted or covered by a snapshot. */
export class CheckedLog {
  base: ChainLink = ROOT;
  #links = new Tail<ChainLink>(1);

  get last(): ChainLink {
    return this.#links.at(this.#links.last) ?? this.base;
  }

  at(index: LogIndex): ChainLink | undefined {
    return index === this.base.index ? this.base : this.#links.at(index);
  }

  push(link: ChainLink): void {
    this.#links.push(link);
  }

  cut(from: LogIndex): void {
    this.#links.cut(from);
  }

  compact(index: LogIndex): void {
    const base = this.at(index);
    if (base === undefined || index <= this.base.index) return;
    this.base = base;
    this.#links.forget(index);
  }

  restart(base: ChainLink): void {
    this.base = base;
    this.#links.restart(base.index + 1);
  }

  state(): CheckedLogState {
    return { base: this.base, links: this.#links.state() };
  }

  static from({ base, links }: CheckedLogState): CheckedLog {
    const log = new CheckedLog();
    log.base = base;
    log.#links = Tail.from(links);
    return log;
  }
}

/** A write that is not yet durable. */
export interface PendingWrite {
  /** The sync that makes it durable; null until one has begun. */
  token: number | null;
  readonly hardState: HardState | null;
  /** Entries that replace the log from the first one's index on. */
  readonly links: readonly ChainLink[];
  /** A received snapshot, which replaces the log. */
  readonly snapshot: ChainLink | null;
  /** The index of a local snapshot, up to which the log can be compacted. */
  readonly compact: LogIndex;
}

/** An unanswered client request and the keys of the entries that may carry it. */
export interface PendingRequest {
  readonly client: string;
  readonly request: number;
  keys: readonly string[];
}

interface MemberFields {
  readonly id: ProcessId;
  up: boolean;
  /** A fault wiped or corrupted the disk, so durable data may be missing. */
  damaged: boolean;
  role: RaftRole;
  term: Term;
  commit: LogIndex;
  applied: LogIndex;
  /** The last index applied to the state machine. */
  machine: LogIndex;
  conf: ConfState | null;
  diskTerm: Term;
  diskVote: NodeId | null;
  /** The index of the last membership change in the log. */
  lastConfChange: LogIndex;
  /** The source of the next configuration: an applied entry or a snapshot. */
  confFrom: { readonly index: LogIndex; readonly applied: boolean } | null;
}

export interface MemberState extends Readonly<MemberFields> {
  readonly log: CheckedLogState;
  readonly disk: CheckedLogState;
  readonly writing: readonly PendingWrite[];
  readonly requests: readonly PendingRequest[];
  readonly reads: readonly (readonly [string, LogIndex])[];
  readonly proposals: readonly (readonly [string, string])[];
}

export class MemberModel implements MemberFields {
  readonly id: ProcessId;
  /** The same id, typed as a Raft `NodeId`. */
  readonly node: NodeId;
  log = new CheckedLog();
  disk = new CheckedLog();
  up = false;
  damaged = false;
  role: RaftRole = "follower";
  term: Term = 0;
  commit: LogIndex = 0;
  applied: LogIndex = 0;
  machine: LogIndex = 0;
  conf: ConfState | null = null;
  diskTerm: Term = 0;
  diskVote: NodeId | null = null;
  lastConfChange: LogIndex = 0;
  confFrom: MemberFields["confFrom"] = null;
  readonly writing: PendingWrite[] = [];
  /**
   * Unanswered requests. One can have several keys, because a restarted client numbers its requests from 1 again while
   * its old connection still appears open.
   */
  readonly requests: PendingRequest[] = [];
  /** For each unconfirmed read, the cluster's commit index when it arrived. */
  readonly reads = new Map<string, LogIndex>();
  /** The request key of each etcd call that was proposed here and is not yet applied. */
  readonly proposals = new Map<string, string>();

  constructor(id: ProcessId) {
    this.id = id;
    this.node = id as string as NodeId;
  }

  /** Discards the volatile state after a crash. */
  goDown(): void {
    this.up = false;
    this.role = "follower";
    this.term = this.diskTerm;
    this.requests.length = 0;
    this.reads.clear();
    this.proposals.clear();
  }

  /** There are usually one or two requests, so a linear search is faster than a map and allocates less. */
  request(client: string, request: number): PendingRequest | null {
    return this.requests.find((asked) => asked.request === request && asked.client === client) ?? null;
  }

  forgetRequest(client: string, request: number): void {
    const at = this.requests.findIndex((asked) => asked.request === request && asked.client === client);
    if (at >= 0) removeAt(this.requests, at);
  }

  isVoter(): boolean {
    return this.conf === null || this.conf.voters.includes(this.node) || this.conf.votersOutgoing.includes(this.node);
  }

  state(): MemberState {
    const { id, up, damaged, role, term, commit, applied, machine, conf, diskTerm, diskVote } = this;
    const { lastConfChange, confFrom } = this;
    const fields: MemberFields = {
      id,
      up,
      damaged,
      role,
      term,
      commit,
      applied,
      machine,
      conf,
      diskTerm,
      diskVote,
      lastConfChange,
      confFrom,
    };
    return {
      ...fields,
      log: this.log.state(),
      disk: this.disk.state(),
      writing: this.writing.map((write) => ({ ...write })),
      requests: this.requests.map((asked) => ({ ...asked })),
      reads: [...this.reads],
      proposals: [...this.proposals],
    };
  }

  static from({ id, log, disk, writing, requests, reads, proposals, ...fields }: MemberState): MemberModel {
    const member = new MemberModel(id);
    Object.assign(member, fields);
    member.log = CheckedLog.from(log);
    member.disk = CheckedLog.from(disk);
    member.writing.push(...writing.map((write) => ({ ...write })));
    member.requests.push(...requests.map((asked) => ({ ...asked })));
    for (const [context, index] of reads) member.reads.set(context, index);
    for (const [call, key] of proposals) member.proposals.set(call, key);
    return member;
  }
}
