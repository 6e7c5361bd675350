/** Linearizable reads that wait: for their index, then for that entry to be applied (thesis §6.4). */
import type { Micros } from "../base/units.ts";
import type { Peer } from "../raft/peer.ts";
import type { Index } from "../raft/types.ts";
import type { Stamp } from "../sim/process.ts";
import { Proposals } from "./proposals.ts";
import type { Service, Ticket } from "./service.ts";

interface Read {
  readonly ticket: Ticket;
  readonly index: Index | null;
}

export class Reads {
  /** Awake time at which those without an index are asked for again. */
  askAgainAt: Micros | null = null;
  /** By the context that the peer knows them by. */
  waiting = new Map<string, Read>();
  readonly #names: Proposals;
  readonly #patience: Micros;

  /** @param names gives out tickets, which reads and proposals count together */
  constructor(names: Proposals, patience: Micros) {
    this.#names = names;
    this.#patience = patience;
  }

  /** Null when there is no leader to ask. */
  begin(peer: Peer, now: Micros): Ticket | null {
    if (peer.leader === null) return null;
    const ticket = this.#names.nextTicket();
    this.#ask(peer, { ticket, index: null });
    this.askAgainAt ??= now + this.#patience;
    return ticket;
  }

  forget(ticket: Ticket): void {
    for (const [context, read] of this.waiting) if (read.ticket === ticket) this.waiting.delete(context);
  }

  /** The read may be answered once entry `index` is applied. @returns whether that is news */
  place(context: string, index: Index): boolean {
    const read = this.waiting.get(context);
    if (read === undefined || read.index !== null) return false;
    this.waiting.set(context, { ...read, index });
    return true;
  }

  answer(applied: Index, service: Service, stamp: Stamp): void {
    if (this.waiting.size === 0) return;
    for (const [context, read] of this.waiting) {
      if (read.index === null || read.index > applied) continue;
      this.waiting.delete(context);
      service.readable(read.ticket, stamp);
    }
    if (this.waiting.size === 0) this.askAgainAt = null;
  }

  /**
   * The question or its answer may be lost (etcd asks again every 500 ms). Under a new name, so that a late answer to the
   * first question is not taken for one to the second.
   */
  askAgainIfDue(peer: Peer, now: Micros): void {
    if (this.askAgainAt === null || now < this.askAgainAt) return;
    this.askAgainAt = now + this.#patience;
    for (const [context, read] of Array.from(this.waiting)) {
      if (read.index !== null) continue;
      this.waiting.delete(context);
      this.#ask(peer, read);
    }
  }

  #ask(peer: Peer, read: Read): void {
    const context = this.#names.keyOf(this.#names.nextTicket());
    this.waiting.set(context, read);
    peer.step({ type: "read-index", context });
  }
}
