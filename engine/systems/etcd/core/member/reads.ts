/**
 * Linearizable reads (etcd's linearizableReadLoop). One ReadIndex round at a time serves all the reads that were
 * waiting. Reads that arrive during a round wait for the next, because its index may predate them.
 */
import type { Micros } from "../../../../base/units.ts";
import type { ServiceTicket } from "../../../../replica/service.ts";
import { predates } from "../../../../bus/engine-rules.ts";
import type { Stamp } from "../../../../bus/process.ts";
import { type EtcdError, etcdError } from "../api/errors.ts";
import type { GrpcMetadata, UnaryMethod } from "../api/methods.ts";
import { RULES } from "../engine-rules.ts";
import { requestTimeout } from "./config.ts";
import type { Caller, MemberCore } from "./core.ts";

/** A call that executes once the member has caught up with the read index. */
export interface LinearizableRead {
  readonly caller: Caller;
  readonly method: UnaryMethod;
  readonly metadata: GrpcMetadata;
  readonly body: object;
}

/** A lease's renewal waits only for the confirmation, and no longer than its own deadline. */
export type Reader = LinearizableRead | { readonly caller: Caller; readonly deadline: Micros };

interface Round {
  readonly readers: readonly Reader[];
  /** Null while there is no leader to ask. */
  readonly ticket: ServiceTicket | null;
  readonly deadline: Micros;
}

export interface ReadsCheckpoint {
  readonly round: Round | null;
  readonly next: readonly Reader[];
}

export class Reads {
  readonly #core: MemberCore;
  /** Executes a waiting read, or fails it with `problem`. */
  readonly #done: (reader: Reader, problem: EtcdError | null, stamp: Stamp) => void;
  #round: Round | null = null;
  #next: Reader[] = [];

  constructor(core: MemberCore, done: (reader: Reader, problem: EtcdError | null, stamp: Stamp) => void) {
    this.#core = core;
    this.#done = done;
  }

  add(reader: Reader, stamp: Stamp): void {
    this.#next.push(reader);
    if (this.#round === null) this.#begin(stamp);
  }

  /** @returns whether the ticket belonged to the current round */
  onReadable(ticket: ServiceTicket, stamp: Stamp): boolean {
    if (this.#round?.ticket !== ticket) return false;
    this.#end(null, stamp);
    return true;
  }

  /** Fails the current round when the leader changes. */
  onLeaderChange(stamp: Stamp): void {
    const { host, config } = this.#core;
    if (this.#round === null) return;
    // etcd also fails a round that began without a leader. Engine version 8 lets it continue.
    if (this.#round.ticket === null && predates(RULES.failsLeaderlessReads, this.#core)) {
      this.#round = { ...this.#round, ticket: host.readIndex() };
      this.#core.timers.reads = this.#retryAt(stamp, config);
      return;
    }
    this.#end(etcdError("LeaderChanged"), stamp);
  }

  onTimer(stamp: Stamp): void {
    const late = [...(this.#round?.readers ?? []), ...this.#next].filter(
      (reader) => "deadline" in reader && reader.deadline <= stamp.awake,
    );
    this.drop((caller) => late.some((reader) => reader.caller === caller));
    for (const reader of late) this.#done(reader, etcdError("Timeout"), stamp);
    const round = this.#round;
    if (round === null) return;
    if (stamp.awake >= round.deadline) return this.#end(etcdError("Timeout"), stamp);
    if (round.ticket === null) this.#round = { ...round, ticket: this.#core.host.readIndex() };
    this.#core.timers.reads = this.#retryAt(stamp, this.#core.config);
  }

  /** Forgets the reads whose callers are gone. */
  drop(isGone: (caller: Caller) => boolean): void {
    this.#next = this.#next.filter(({ caller }) => !isGone(caller));
    if (this.#round === null) return;
    this.#round = { ...this.#round, readers: this.#round.readers.filter(({ caller }) => !isGone(caller)) };
  }

  checkpoint(): ReadsCheckpoint {
    return { round: this.#round, next: [...this.#next] };
  }

  resume({ round, next }: ReadsCheckpoint): void {
    this.#round = round;
    this.#next = [...next];
  }

  #begin(stamp: Stamp): void {
    const { host, config, timers } = this.#core;
    const readers = this.#next;
    this.#next = [];
    this.#round = { readers, ticket: host.readIndex(), deadline: stamp.awake + requestTimeout(config) };
    timers.reads = this.#retryAt(stamp, config);
  }

  #retryAt({ awake }: Stamp, config: MemberCore["config"]): Micros {
    const again = awake + Math.ceil(config.second / 2);
    return Math.min(again, this.#round?.deadline ?? again);
  }

  #end(problem: EtcdError | null, stamp: Stamp): void {
    const round = this.#round;
    if (round === null) return;
    this.#round = null;
    this.#core.timers.reads = null;
    if (round.ticket !== null && problem !== null) this.#core.host.forget(round.ticket);
    for (const reader of round.readers) this.#done(reader, problem, stamp);
    if (this.#next.length > 0 && this.#round === null) this.#begin(stamp);
  }
}
