/** Pending linearizable reads. Each waits for its ReadIndex, then for that index to be applied (thesis §6.4). */
import type { Micros } from "../base/units.ts";
import type { Peer } from "../raft/peer.ts";
import type { LogIndex } from "../raft/types.ts";
import { engineRules, predates } from "../bus/engine-rules.ts";
import type { Env, Stamp } from "../bus/process.ts";
import { ProposalBatcher } from "./proposals.ts";
import type { Service, ServiceTicket } from "./service.ts";

const RULES = engineRules({
  /** The response to any attempt of a read counts, and not only that to the latest. */
  acceptsEarlierAttempts: 12,
});

interface Read {
  readonly ticket: ServiceTicket;
  readonly index: LogIndex | null;
  /** The contexts of its earlier attempts, whose responses may still arrive. */
  readonly earlier?: readonly string[];
}

/** A member that is cut off retries for as long as the read waits, so only this many attempts are remembered. */
const EARLIER_MAX = 100;

export class PendingReads {
  /** The `awake` time at which reads without an index are retried. */
  retryAt: Micros | null = null;
  /** Keyed by ReadIndex context. */
  waiting = new Map<string, Read>();
  readonly #names: ProposalBatcher;
  readonly #retryAfter: Micros;
  readonly #acceptsEarlier: boolean;

  /** @param names issues tickets, from one counter for reads and proposals */
  constructor(names: ProposalBatcher, retryAfter: Micros, env: Pick<Env, "engine">) {
    this.#names = names;
    this.#retryAfter = retryAfter;
    this.#acceptsEarlier = !predates(RULES.acceptsEarlierAttempts, env);
  }

  /** Starts a read. Returns null if no leader is known. */
  begin(peer: Peer, now: Micros): ServiceTicket | null {
    if (peer.leader === null) return null;
    const ticket = this.#names.nextTicket();
    this.#ask(peer, { ticket, index: null });
    this.retryAt ??= now + this.#retryAfter;
    return ticket;
  }

  forget(ticket: ServiceTicket): void {
    for (const [context, read] of this.waiting) if (read.ticket === ticket) this.waiting.delete(context);
  }

  /** Sets the index that the read must wait for. @returns false if the read is unknown or already has one */
  setIndex(context: string, index: LogIndex): boolean {
    const latest = this.#latestOf(context);
    const read = this.waiting.get(latest);
    if (read === undefined || read.index !== null) return false;
    this.waiting.set(latest, { ...read, index });
    return true;
  }

  answer(applied: LogIndex, service: Service, stamp: Stamp): void {
    if (this.waiting.size === 0) return;
    for (const [context, read] of this.waiting) {
      if (read.index === null || read.index > applied) continue;
      this.waiting.delete(context);
      service.onReadable(read.ticket, stamp);
    }
    if (this.waiting.size === 0) this.retryAt = null;
  }

  /**
   * Retries with a new context, because the request or response may be lost (etcd retries every 500 ms). On a slow link,
   * each response arrives after the next retry. So, as in etcd, the response to any attempt of the read counts.
   */
  retryIfDue(peer: Peer, now: Micros): void {
    if (this.retryAt === null || now < this.retryAt) return;
    this.retryAt = now + this.#retryAfter;
    for (const [context, read] of Array.from(this.waiting)) {
      if (read.index !== null) continue;
      this.waiting.delete(context);
      const earlier = this.#acceptsEarlier ? [...(read.earlier ?? []), context].slice(-EARLIER_MAX) : [];
      this.#ask(peer, { ...read, earlier });
    }
  }

  #latestOf(context: string): string {
    if (this.waiting.has(context)) return context;
    for (const [latest, { earlier }] of this.waiting) if (earlier?.includes(context)) return latest;
    return context;
  }

  #ask(peer: Peer, read: Read): void {
    const context = this.#names.keyOf(this.#names.nextTicket());
    this.waiting.set(context, read);
    peer.step({ type: "read-index", context });
  }
}
