/**
 * Keeps leases alive over one shared stream: a first request at once, then one every third of the TTL
 * (client/v3/lease.go).
 *
 * A lease counts as lost when a member reports TTL 0, or when no response arrives within the TTL on the client's own
 * clock, even if the lease still exists on the server.
 *
 * The stream requires a leader, so a member that has lost its leader ends it. After any error it is opened again, and
 * the balancer may then pick another member.
 */
import { MS, type Micros, SECOND } from "../../../../base/units.ts";
import { predates } from "../../../../bus/engine-rules.ts";
import type { Env } from "../../../../bus/process.ts";
import type { LeaseId } from "../api/ids.ts";
import { LeaseKeepAliveRequest, type LeaseKeepAliveResponse } from "../api/messages.ts";
import { create } from "../api/proto.ts";
import type { EtcdError } from "../api/errors.ts";
import { RULES } from "../engine-rules.ts";
import type { Channel, ChannelOutcome, EtcdTicket } from "./channel.ts";
import type { KeepAliveLoss, KeeperEvent } from "./events.ts";
import { isHalt } from "./policy.ts";

export type KeeperOutcome =
  | { readonly type: "kept-alive"; readonly lease: LeaseId; readonly response: LeaseKeepAliveResponse }
  /** Renewal of the lease has stopped. `error` is set if the stream failed permanently, as before engine 14. */
  | {
      readonly type: "keep-alive-ended";
      readonly lease: LeaseId;
      readonly why: KeepAliveLoss;
      readonly error: EtcdError | null;
    };

interface KeptLease {
  readonly lease: LeaseId;
  /** Reference count: each `keep` is matched by a `release`. */
  readonly holders: number;
  readonly next: Micros;
  readonly deadline: Micros;
}

interface State {
  leases: Map<LeaseId, KeptLease>;
  stream: EtcdTicket | null;
  /** When to reopen the stream; null if it is open or not needed. */
  reopenAt: Micros | null;
}

/** Used until the first response reports the TTL (clientv3, defaultTTL). */
const FIRST_TIMEOUT: Micros = 5 * SECOND;
/** The delay before reopening a broken stream, and between unanswered requests (clientv3, retryConnWait). */
const RETRY_WAIT: Micros = 500 * MS;

export class LeaseKeeper {
  readonly #channel: Channel;
  readonly #emit: ((event: KeeperEvent) => void) | null;
  readonly #isLikeClientv3: boolean;
  #outcomes: KeeperOutcome[] = [];
  #state: State = { leases: new Map(), stream: null, reopenAt: null };

  constructor(channel: Channel, env: Env) {
    this.#channel = channel;
    this.#emit = env.out.emit;
    this.#isLikeClientv3 = !predates(RULES.keepsAliveLikeClientv3, env);
  }

  keep(lease: LeaseId): void {
    const { leases } = this.#state;
    const { now } = this.#channel;
    const known = leases.get(lease);
    if (known === undefined) leases.set(lease, { lease, holders: 1, next: now, deadline: now + FIRST_TIMEOUT });
    else leases.set(lease, { ...known, holders: known.holders + 1 });
    this.#ensureStream();
    this.#sendDue();
  }

  /** Stops renewing. The lease lives until its TTL runs out, and no outcome reports that. */
  release(lease: LeaseId): void {
    const { leases } = this.#state;
    const known = leases.get(lease);
    if (known === undefined) return;
    if (known.holders > 1) leases.set(lease, { ...known, holders: known.holders - 1 });
    else leases.delete(lease);
    this.#closeStreamIfIdle();
  }

  take(outcome: ChannelOutcome): boolean {
    const { stream } = this.#state;
    if (stream === null || outcome.type === "connection" || outcome.ticket !== stream) return false;
    if (outcome.type === "message") this.#onResponse(outcome.body as LeaseKeepAliveResponse);
    else if (outcome.type === "ended") this.#onStreamError(outcome.error);
    return true;
  }

  tick(): void {
    const state = this.#state;
    const { now } = this.#channel;
    for (const { lease, deadline } of state.leases.values()) if (deadline <= now) this.#lose(lease, "no-answer", null);
    if (state.reopenAt !== null && state.reopenAt <= now) {
      state.reopenAt = null;
      this.#ensureStream();
    }
    this.#sendDue();
    this.#closeStreamIfIdle();
  }

  timers(): (Micros | null)[] {
    const { leases, stream, reopenAt } = this.#state;
    const timers = [reopenAt];
    for (const { next, deadline } of leases.values()) timers.push(deadline, stream === null ? null : next);
    return timers;
  }

  outcomes(): readonly KeeperOutcome[] {
    const taken = this.#outcomes;
    if (taken.length > 0) this.#outcomes = [];
    return taken;
  }

  checkpoint(): unknown {
    return { ...this.#state, leases: new Map(this.#state.leases) };
  }

  restore(checkpoint: unknown): void {
    const saved = checkpoint as State;
    this.#state = { ...saved, leases: new Map(saved.leases) };
  }

  #ensureStream(): void {
    const state = this.#state;
    if (state.stream !== null || state.reopenAt !== null || state.leases.size === 0) return;
    state.stream = this.#channel.open("Lease/LeaseKeepAlive", this.#isLikeClientv3 ? { requireLeader: true } : {});
  }

  #sendDue(): void {
    const { leases, stream } = this.#state;
    if (stream === null) return;
    const { now } = this.#channel;
    for (const kept of leases.values()) {
      if (kept.next > now) continue;
      this.#channel.send(stream, create(LeaseKeepAliveRequest, { id: kept.lease }));
      this.#emit?.({ type: "keep-alive-sent", lease: kept.lease });
      leases.set(kept.lease, { ...kept, next: now + RETRY_WAIT });
    }
  }

  #onResponse(response: LeaseKeepAliveResponse): void {
    const { leases } = this.#state;
    const { now } = this.#channel;
    const { id: lease, ttl } = response;
    const known = leases.get(lease);
    if (known === undefined) return;
    if (ttl <= 0) {
      this.#lose(lease, "expired", null);
      return this.#closeStreamIfIdle();
    }
    const deadline = now + ttl * SECOND;
    leases.set(lease, { ...known, next: now + Math.floor((ttl * SECOND) / 3), deadline });
    this.#emit?.({ type: "keep-alive-answered", lease, ttl, deadline });
    this.#outcomes.push({ type: "kept-alive", lease, response });
  }

  #onStreamError(error: EtcdError | null): void {
    const state = this.#state;
    state.stream = null;
    if (error !== null && !this.#isLikeClientv3 && isHalt(error)) {
      for (const { lease } of state.leases.values()) this.#lose(lease, "halted", error);
      return;
    }
    if (state.leases.size > 0) state.reopenAt = this.#channel.now + RETRY_WAIT;
  }

  #lose(lease: LeaseId, why: KeepAliveLoss, error: EtcdError | null): void {
    this.#state.leases.delete(lease);
    this.#emit?.({ type: "keep-alive-lost", lease, why });
    this.#outcomes.push({ type: "keep-alive-ended", lease, why, error });
  }

  #closeStreamIfIdle(): void {
    const state = this.#state;
    if (state.leases.size > 0) return;
    state.reopenAt = null;
    if (state.stream === null) return;
    const { stream } = state;
    state.stream = null;
    this.#channel.discard(stream);
  }
}
