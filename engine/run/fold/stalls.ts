/**
 * Finds the stalls: the times in which no write can commit. There are two kinds of evidence.
 *
 * - No leader can take a write: none reaches a quorum, or the leader is handing over, or it waits for an fsync that
 *   takes longer than an election timeout. Such a stall is known when it begins, whether or not anybody writes.
 * - An entry waits at the leader, and nothing commits for longer than an election timeout. This covers followers' disks,
 *   a sudden rise in latency, lost messages and a follower that must first catch up. Such a stall is known only once it
 *   has lasted that long. A steady round trip is not counted, because a write sent earlier would have committed.
 *
 * A stall ends with the next commit, or when a leader can take writes and has none waiting. The time before the
 * cluster's first commit is its start, and no stall.
 */
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { Stall } from "../../trace/cost.ts";
import { TrackedMap } from "../../trace/tracked-map.ts";

/** The leader that reaches a quorum. */
export interface Leadership {
  readonly id: ProcessId;
  readonly term: number;
  /** It is handing over, or waits for a long fsync. */
  readonly isBlocked: boolean;
  /** The longest time in which a quorum's answers can come back, by the quality of the links. */
  readonly roundTrip: Micros;
  /** Its last entry, if that is of its own term and has not committed. */
  readonly uncommitted: number | null;
}

/** The leader's entries up to `index`, which a healthy cluster would have committed by `dueAt`. */
interface Waiting {
  readonly index: number;
  readonly dueAt: Micros;
}

export interface StallsState {
  readonly all: readonly Stall[];
  readonly leader: Leadership | null;
  readonly waiting: readonly Waiting[];
  /** When the leader's round trip last became longer. */
  readonly slowedAt: Micros;
  /** Null before the first commit. */
  readonly committedAt: Micros | null;
}

export const NO_STALLS: StallsState = { all: [], leader: null, waiting: [], slowedAt: 0, committedAt: null };

export interface StallTimes {
  readonly heartbeat: Micros;
  readonly electionTimeout: Micros;
}

export class Stalls {
  readonly kept: TrackedMap<number, Stall>;
  readonly #times: StallTimes;
  readonly #limit: number;
  #leader: Leadership | null;
  #waiting: Waiting[];
  #slowedAt: Micros;
  #committedAt: Micros | null;
  #last: Stall | undefined;

  constructor({ all, leader, waiting, slowedAt, committedAt }: StallsState, times: StallTimes, limit: number) {
    this.kept = new TrackedMap(all);
    this.#times = times;
    this.#limit = limit;
    this.#leader = leader;
    this.#waiting = [...waiting];
    this.#slowedAt = slowedAt;
    this.#committedAt = committedAt;
    this.#last = all.at(-1);
  }

  state(): StallsState {
    return {
      all: this.kept.all(),
      leader: this.#leader,
      waiting: [...this.#waiting],
      slowedAt: this.#slowedAt,
      committedAt: this.#committedAt,
    };
  }

  /** Opens the stall of an entry that has waited too long by now. Its start does not depend on when this is called. */
  settle(at: Micros): void {
    const since = this.#overdueSince();
    if (at - since > this.#times.electionTimeout) this.#open(since);
  }

  /** Call whenever the leader, its quorum or its links may have changed. */
  setLeader(leader: Leadership | null, at: Micros): void {
    this.settle(at);
    const [before, since] = [this.#leader, this.#overdueSince()];
    const isNew = leader?.id !== before?.id || leader?.term !== before?.term;
    this.#leader = leader;
    if (isNew) this.#waiting = leader?.uncommitted ? [{ index: leader.uncommitted, dueAt: at }] : [];
    else if (leader && before && leader.roundTrip > before.roundTrip) this.#slowedAt = at;
    // A leader often falls only after its entries have waited for a while, and that wait belongs to the stall.
    if (!this.#takesWrites || (isNew && this.#waiting.length > 0))
      this.#open(at - since > this.#times.heartbeat ? since : at);
    else if (this.#waiting.length === 0) this.#close(at);
  }

  /** A member has appended entries up to `index`. */
  onAppend(member: ProcessId, index: number, at: Micros): void {
    if (member !== this.#leader?.id) return;
    // During a stall every entry is overdue, so one item stands for all, however long the stall lasts.
    const merged = this.#last?.to === null ? this.#waiting.pop() : undefined;
    this.#waiting.push({ index, dueAt: merged?.dueAt ?? at + Math.min(this.#leader.roundTrip, at - this.#slowedAt) });
  }

  /** A member that acts as a leader has committed the entries up to `index`. */
  onCommit(member: ProcessId, index: number, at: Micros): void {
    this.settle(at);
    this.#committedAt = at;
    const isLeader = member === this.#leader?.id;
    if (isLeader) while ((this.#waiting[0]?.index ?? Infinity) <= index) this.#waiting.shift();
    const last = this.#last;
    if (last?.to !== null) return;
    if (isLeader && this.#takesWrites) return this.#close(at);
    // Answers that were on their way can still commit an entry after the fault, and the stall begins after them.
    if (at - last.from <= this.#times.electionTimeout) return this.#put({ ...last, from: at });
    this.#close(at);
    this.#open(at);
  }

  get #takesWrites(): boolean {
    return this.#leader !== null && !this.#leader.isBlocked;
  }

  /** Infinity if no entry waits. */
  #overdueSince(): Micros {
    return Math.max(this.#waiting[0]?.dueAt ?? Infinity, this.#committedAt ?? Infinity);
  }

  #open(from: Micros): void {
    const last = this.#last;
    if (last?.to === null || this.#committedAt === null) return;
    // Nothing has committed in between, so it is one stall, as when one fsync follows another.
    if (last !== undefined && last.to >= from && this.#committedAt < last.to) return this.#put({ ...last, to: null });
    this.#put({ id: (last?.id ?? 0) + 1, from, to: null });
    this.kept.limit(this.#limit);
  }

  #close(to: Micros): void {
    const last = this.#last;
    if (last?.to !== null) return;
    if (to > last.from) return this.#put({ ...last, to });
    // It began and ended within one instant.
    this.kept.remove(last.id);
    this.#last = this.kept.all().at(-1);
  }

  #put(stall: Stall): void {
    this.#last = stall;
    this.kept.put(stall);
  }
}
