/**
 * The invariant checker's model of the whole cluster: votes, leaders, entries by term, the committed log and state
 * machine hashes.
 *
 * Memory is bounded. Entries are dropped once every member has compacted past them, or when too many are kept for a
 * lagging member. Old terms are dropped too.
 */
import { Tail, type TailState } from "../base/tail.ts";
import type { ConfState, EntryId, LogIndex, NodeId, Term } from "../raft/types.ts";
import type { ProcessId } from "../bus/command.ts";
import { type ChainLink, ROOT } from "./hash-chain.ts";
import { MemberModel, type MemberState } from "./member.ts";

const TERMS_KEPT = 256;
/** Committed entries kept for a member that is far behind. */
const HISTORY_KEPT = 50_000;
/** Number of commits between two pruning passes. */
const FORGET_EVERY = 256;

export interface TermLeader {
  readonly id: ProcessId;
  readonly incarnation: number;
}

/** A configuration and the index of the entry that activated it. */
export interface ConfAt {
  readonly index: LogIndex;
  readonly conf: ConfState;
}

export interface ClusterModelState {
  readonly members: readonly MemberState[];
  readonly committed: TailState<ChainLink>;
  readonly machines: TailState<number>;
  readonly changes: TailState<number>;
  readonly entriesByTerm: readonly (readonly [Term, TailState<ChainLink>])[];
  readonly leaders: readonly (readonly [Term, TermLeader])[];
  readonly votes: readonly (readonly [Term, readonly (readonly [ProcessId, NodeId])[]])[];
  readonly commits: readonly (readonly [Term, LogIndex])[];
  readonly confs: readonly ConfAt[];
  readonly sinceForget: number;
}

export class ClusterModel {
  readonly members = new Map<ProcessId, MemberModel>();
  /** The committed log. Committing a different entry at an existing index is a violation. */
  committed = new Tail<ChainLink>(1);
  /** A hash of the state machine after each entry, from the first member that applied it. */
  machines = new Tail<number>(1);
  /** A digest of what each entry changed in etcd's store, from the member that applied it first. */
  changes = new Tail<number>(1);
  /** The entries that each term's leader created, by index. */
  readonly entriesByTerm = new Map<Term, Tail<ChainLink>>();
  readonly leaders = new Map<Term, TermLeader>();
  readonly votes = new Map<Term, Map<ProcessId, NodeId>>();
  /** The highest index that each term's leader committed. */
  readonly commits = new Map<Term, LogIndex>();
  /** The history of committed configurations, starting at index 0. */
  confs: ConfAt[] = [];
  #sinceForget = 0;

  get commit(): LogIndex {
    return this.committed.last;
  }

  committedAt(index: LogIndex): ChainLink | undefined {
    return index === 0 ? ROOT : this.committed.at(index);
  }

  /** Starts the history at a snapshot, for a cluster restored from a backup. */
  beginAt(snapshot: EntryId): void {
    this.committed.restart(snapshot.index);
    this.committed.push({ ...ROOT, ...snapshot });
    this.machines.restart(snapshot.index);
    this.changes.restart(snapshot.index);
  }

  member(id: ProcessId): MemberModel {
    let member = this.members.get(id);
    if (member === undefined) {
      member = new MemberModel(id);
      this.members.set(id, member);
    }
    return member;
  }

  /** The configuration in effect after an entry, or null if unknown. */
  confAt(index: LogIndex): ConfState | null {
    return this.confs.findLast((known) => known.index <= index)?.conf ?? null;
  }

  /** The entry as its term's leader created it. */
  createdAt(term: Term, index: LogIndex): ChainLink | undefined {
    return this.entriesByTerm.get(term)?.at(index);
  }

  noteCreated(link: ChainLink): void {
    const tail = this.entriesByTerm.get(link.term);
    if (tail === undefined) {
      const first = new Tail<ChainLink>(link.index);
      first.push(link);
      this.entriesByTerm.set(link.term, first);
    } else if (tail.last + 1 === link.index) tail.push(link);
  }

  noteTerm(term: Term): void {
    for (const map of [this.leaders, this.votes, this.commits])
      if (map.size > TERMS_KEPT) for (const old of map.keys()) if (old < term - TERMS_KEPT / 2) map.delete(old);
  }

  /** Counts commits and periodically prunes history that no member needs. */
  noteCommits(count: number): void {
    this.#sinceForget += count;
    if (this.#sinceForget < FORGET_EVERY) return;
    this.#sinceForget = 0;
    let floor = this.commit;
    for (const { disk, log } of this.members.values()) floor = Math.min(floor, disk.base.index, log.base.index);
    this.#forget(Math.max(floor, this.commit - HISTORY_KEPT) - 1);
  }

  #forget(index: LogIndex): void {
    this.committed.forget(index);
    this.changes.forget(Math.min(index, this.changes.last - 1));
    this.machines.forget(Math.min(index, this.machines.last - 1));
    for (const [term, tail] of this.entriesByTerm) {
      tail.forget(index);
      if (tail.last <= index) this.entriesByTerm.delete(term);
    }
    const needed = this.confs.findLastIndex((known) => known.index <= index);
    if (needed > 0) this.confs = this.confs.slice(needed);
  }

  state(): ClusterModelState {
    return {
      members: [...this.members.values()].map((member) => member.state()),
      committed: this.committed.state(),
      changes: this.changes.state(),
      machines: this.machines.state(),
      entriesByTerm: [...this.entriesByTerm].map(([term, tail]) => [term, tail.state()] as const),
      leaders: [...this.leaders],
      votes: [...this.votes].map(([term, votes]) => [term, [...votes]] as const),
      commits: [...this.commits],
      confs: [...this.confs],
      sinceForget: this.#sinceForget,
    };
  }

  static from(state: ClusterModelState): ClusterModel {
    const cluster = new ClusterModel();
    for (const member of state.members) cluster.members.set(member.id, MemberModel.from(member));
    cluster.committed = Tail.from(state.committed);
    cluster.changes = Tail.from(state.changes);
    cluster.machines = Tail.from(state.machines);
    for (const [term, tail] of state.entriesByTerm) cluster.entriesByTerm.set(term, Tail.from(tail));
    for (const [term, leadership] of state.leaders) cluster.leaders.set(term, leadership);
    for (const [term, votes] of state.votes) cluster.votes.set(term, new Map(votes));
    for (const [term, index] of state.commits) cluster.commits.set(term, index);
    cluster.confs = [...state.confs];
    cluster.#sinceForget = state.sinceForget;
    return cluster;
  }
}

/** Whether `has` holds for a majority of both halves of the configuration. An empty half always agrees. */
export function hasQuorum(conf: ConfState, has: (id: NodeId) => boolean): boolean {
  return isMajority(conf.voters, has) && isMajority(conf.votersOutgoing, has);
}

function isMajority(half: readonly NodeId[], has: (id: NodeId) => boolean): boolean {
  if (half.length === 0) return true;
  let count = 0;
  for (const id of half) if (has(id)) count += 1;
  return count > half.length / 2;
}
