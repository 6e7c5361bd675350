/**
 * Lease expiry and renewal on a member. The leader tracks expiry on its own clock and revokes through the log. A
 * follower forwards renewals and TTL queries to it (`forwarder.ts`).
 *
 * Expiry uses the monotonic clock, which, like Go's, keeps running during a pause. So a leader that resumes can find
 * its leases expired. Since 3.5.13 it first confirms that it is still the leader (ensureLeadership in server.go). A
 * leader that waits for its disk does so too, and also before a renewal. After a pause, the ticker is usually quicker
 * than a renewal, which then needs no confirmation.
 */
import type { Micros } from "../../../../base/units.ts";
import type { NodeId } from "../../../../raft/types.ts";
import type { PeerStatus } from "../../../../raft/peer.ts";
import { predates } from "../../../../bus/engine-rules.ts";
import type { Stamp } from "../../../../bus/process.ts";
import { type EtcdError, etcdError } from "../api/errors.ts";
import type { LeaseId } from "../api/ids.ts";
import { LeaseTimeToLiveResponse, LeaseCheckpoint, type InternalRaftRequest } from "../api/messages.ts";
import { type GrpcMetadata, PROBE_TOKEN } from "../api/methods.ts";
import { create } from "../api/proto.ts";
import { RULES } from "../engine-rules.ts";
import { EXPIRY_CHECK_INTERVAL } from "../lease/lessor.ts";
import { forwardRetryInterval, requestTimeout } from "./config.ts";
import { type MemberCore, NO_METADATA, NOBODY, earlierTime } from "./core.ts";
import type { Forwarder } from "./forwarder.ts";
import type { LeaseMessage, LeaseQuestion, LeaseReply } from "./peer-messages.ts";

/** A request that has been forwarded to the leader and awaits its reply. */
interface Forward {
  readonly question: LeaseQuestion;
  readonly deadline: Micros;
}

export interface LeasesCheckpoint {
  readonly leads: boolean;
  readonly forwards: readonly (readonly [number, Forward])[];
  readonly waiting: readonly Waiting[];
  readonly serials: number;
  readonly paused: Micros;
}

/** A forwarded renewal of a lease that has expired but has not been revoked yet. */
interface Waiting {
  readonly node: NodeId;
  readonly serial: number;
  readonly lease: LeaseId;
}

/** A member counts as active for this many heartbeat intervals after its last tick (etcd's isActive). */
const ACTIVE_TICKS = 3;
const AS_ROOT: GrpcMetadata = { token: PROBE_TOKEN, hasLeader: false };

export class LeaseService {
  readonly #core: MemberCore;
  readonly #forwarder: Forwarder;
  readonly #propose: (request: Partial<InternalRaftRequest>, stamp: Stamp) => void;
  /** Starts a ReadIndex round to confirm leadership; `onLeadershipConfirmed` follows. */
  readonly #verify: (stamp: Stamp) => void;
  readonly #onReply: (serial: number, reply: LeaseReply, stamp: Stamp) => void;
  #isLeader = false;
  /** Engine version 8 only: requests sent as datagrams and resent to the current leader until answered. */
  readonly #forwards = new Map<number, Forward>();
  #waiting: Waiting[] = [];
  #serials = 0;
  /** Total pause time when leadership was last confirmed. */
  #paused: Micros = 0;

  constructor(
    core: MemberCore,
    forwarder: Forwarder,
    propose: (request: Partial<InternalRaftRequest>, stamp: Stamp) => void,
    verify: (stamp: Stamp) => void,
    replied: (serial: number, reply: LeaseReply, stamp: Stamp) => void,
  ) {
    this.#core = core;
    this.#forwarder = forwarder;
    this.#propose = propose;
    this.#verify = verify;
    this.#onReply = replied;
  }

  onRoleChange({ role }: PeerStatus, stamp: Stamp): void {
    const leads = role === "leader";
    if (leads === this.#isLeader) return;
    this.#isLeader = leads;
    const { state, timers, config } = this.#core;
    if (!leads) {
      // etcd's expiry loop races with the leadership change. Before 3.5.13 a resumed leader finds the leases expired,
      // and its revocations are forwarded to the new leader, which has renewed them.
      if (this.#wasPaused(stamp) && !state.rules.leadershipEnsured) this.#expireLeases(stamp);
      state.lessor.demote();
      timers.expiry = null;
      // The next leader may extend these leases.
      for (const { node, serial } of this.#waiting) this.#sendReply(node, serial, null, stamp);
      this.#waiting = [];
      this.#core.emit?.({ type: "etcd-leases-uncounted" });
      return;
    }
    this.#paused = stamp.mono - stamp.awake;
    state.lessor.promote(config.electionTimeout, stamp.mono);
    for (const lease of state.lessor.ids()) this.#emitExpiry(lease, "leader-change", stamp);
    timers.expiry = stamp.awake + EXPIRY_CHECK_INTERVAL;
  }

  /** Checks for expired leases. Runs every 500 ms on the leader. */
  onTimer(stamp: Stamp): void {
    if (!this.#isLeader) return;
    this.#core.timers.expiry = stamp.awake + EXPIRY_CHECK_INTERVAL;
    if (this.#wasPaused(stamp) && this.#core.state.rules.leadershipEnsured) return this.#verify(stamp);
    if (this.isInDoubt && this.#core.state.lessor.hasExpired(stamp.mono)) return this.#verify(stamp);
    this.#expireLeases(stamp);
  }

  /** Whether this member leads as far as it knows, but waits for its disk, and may have been deposed meanwhile. */
  get isInDoubt(): boolean {
    const core = this.#core;
    if (!this.#isLeader || !core.state.rules.leadershipEnsured || predates(RULES.confirmsWhenStalled, core))
      return false;
    return core.host.isStalledFor(ACTIVE_TICKS);
  }

  /** Whether this member was paused for more than three ticks since leadership was last confirmed. */
  #wasPaused({ mono, awake }: Stamp): boolean {
    return mono - awake - this.#paused > ACTIVE_TICKS * this.#core.config.tick;
  }

  /** Called when leadership has been confirmed. */
  onLeadershipConfirmed(stamp: Stamp): void {
    this.#paused = stamp.mono - stamp.awake;
    if (this.#isLeader) this.#expireLeases(stamp);
  }

  /** Ends the lease's TTL, and revokes it without waiting for the next check. */
  expireNow(lease: LeaseId, stamp: Stamp): void {
    if (this.#core.state.lessor.expire(lease, stamp.mono)) this.#expireLeases(stamp);
  }

  onGrant(lease: LeaseId, stamp: Stamp): void {
    if (this.#isLeader) this.#emitExpiry(lease, "grant", stamp);
  }

  /** Answers the renewals that waited for this revocation, and revokes the next expired leases. */
  onRevoke(lease: LeaseId, stamp: Stamp): void {
    if (!this.#isLeader) return;
    const gone: LeaseReply = { type: "renewed", lease, ttl: 0 };
    for (const [serial, { question }] of Array.from(this.#forwards)) {
      if (question.type !== "renew" || question.lease !== lease || !this.#forwards.delete(serial)) continue;
      this.#onReply(serial, gone, stamp);
    }
    const ended = this.#waiting.filter((each) => each.lease === lease);
    this.#waiting = this.#waiting.filter((each) => each.lease !== lease);
    for (const { node, serial } of ended) this.#sendReply(node, serial, gone, stamp);
    const { state, config } = this.#core;
    this.#revoke(state.lessor.takeMore(stamp.mono, requestTimeout(config)), stamp);
  }

  /**
   * @param refusal the error to return once a leader is known; given only while there is none
   * @returns the reply if this member is the leader, or else the serial that `onReply` will receive
   */
  ask(question: LeaseQuestion, stamp: Stamp, refusal: EtcdError | null = null): number | LeaseReply {
    const own = this.#isLeader ? this.#answer(question, stamp) : null;
    if (own !== null) return own;
    if (!predates(RULES.usesForwarder, this.#core)) {
      const serial = this.#core.nextSerial();
      this.#forwarder.forward({ type: "lease-ask", serial, question }, stamp, refusal);
      return serial;
    }
    this.#serials += 1;
    const serial = this.#serials;
    this.#forwards.set(serial, { question, deadline: stamp.awake + requestTimeout(this.#core.config) });
    this.#forward(serial, question);
    const { timers } = this.#core;
    timers.forwards = earlierTime(timers.forwards, this.#retryAt(stamp));
    return serial;
  }

  forget(serial: number): void {
    this.#forwarder.cancel(serial);
    this.#forwards.delete(serial);
  }

  onMessage(from: NodeId, message: LeaseMessage, stamp: Stamp): void {
    const { serial } = message;
    if (message.type === "lease-ask") {
      const { question } = message;
      const reply = this.#isLeader ? this.#answer(question, stamp) : null;
      if (!this.#isLeader || reply !== null || question.type !== "renew")
        return this.#sendReply(from, serial, reply, stamp);
      const isKnown = this.#waiting.some((each) => each.node === from && each.serial === serial);
      if (!isKnown) this.#waiting.push({ node: from, serial, lease: question.lease });
      return;
    }
    // A null reply means that the peer is not the leader, so the request is retried later.
    if (message.reply === null || (predates(RULES.usesForwarder, this.#core) && !this.#forwards.delete(serial))) return;
    this.#onReply(serial, message.reply, stamp);
  }

  /** Resends unanswered requests. Engine version 8 only. */
  retry(stamp: Stamp): void {
    for (const [serial, { question, deadline }] of Array.from(this.#forwards)) {
      // This member may have become leader in the meantime.
      const own = this.#isLeader ? this.#answer(question, stamp) : null;
      if (own === null && stamp.awake < deadline) {
        this.#forward(serial, question);
        continue;
      }
      this.#forwards.delete(serial);
      const error = etcdError(this.#core.leader === null ? "NoLeader" : "Timeout");
      this.#onReply(serial, own ?? { type: "failed", error }, stamp);
    }
    this.#core.timers.forwards = this.#forwards.size === 0 ? null : this.#retryAt(stamp);
  }

  checkpoint(): LeasesCheckpoint {
    return {
      leads: this.#isLeader,
      forwards: [...this.#forwards],
      waiting: [...this.#waiting],
      serials: this.#serials,
      paused: this.#paused,
    };
  }

  resume({ leads, forwards, waiting, serials, paused }: LeasesCheckpoint): void {
    this.#isLeader = leads;
    this.#waiting = [...waiting];
    for (const [serial, forward] of forwards) this.#forwards.set(serial, forward);
    this.#serials = serials;
    this.#paused = paused;
  }

  #expireLeases(stamp: Stamp): void {
    const { state, config } = this.#core;
    this.#revoke(state.lessor.takeExpired(stamp.mono, requestTimeout(config)), stamp);
    if (!config.leaseCheckpoints) return;
    for (;;) {
      const left = state.lessor.takeCheckpoints(stamp.mono);
      if (left.length === 0) return;
      this.#checkpoint(left, stamp);
    }
  }

  #revoke(leases: readonly LeaseId[], stamp: Stamp): void {
    const metadata = predates(RULES.expiresAsRoot, this.#core) ? NO_METADATA : AS_ROOT;
    for (const id of leases) {
      this.#core.emit?.({ type: "etcd-lease-expired", lease: id });
      this.#core.call(NOBODY, "Lease/LeaseRevoke", metadata, { id }, stamp);
    }
  }

  #checkpoint(left: readonly { readonly id: LeaseId; readonly remaining: number }[], stamp: Stamp): void {
    const checkpoints = left.map(({ id, remaining }) => create(LeaseCheckpoint, { id, remainingTtl: remaining }));
    this.#propose({ leaseCheckpoint: { checkpoints } }, stamp);
  }

  #sendReply(to: NodeId, serial: number, reply: LeaseReply | null, stamp: Stamp): void {
    const message = { type: "lease-reply", serial, reply } satisfies LeaseMessage;
    if (predates(RULES.usesForwarder, this.#core)) this.#core.host.send(to, message);
    else this.#forwarder.reply(to, message, stamp);
  }

  /** Runs on the leader. Returns null if the lease has expired and its revocation is not applied yet. */
  #answer(question: LeaseQuestion, stamp: Stamp): LeaseReply | null {
    const { lessor } = this.#core.state;
    if (question.type === "renew") {
      const ttl = lessor.renew(question.lease, stamp.mono);
      if (ttl === null && lessor.has(question.lease)) return null;
      if (ttl !== null) {
        // Resets the checkpoint, or the next leader would use the old remaining TTL.
        if (lessor.isCheckpointed(question.lease)) this.#checkpoint([{ id: question.lease, remaining: 0 }], stamp);
        this.#emitExpiry(question.lease, "keep-alive", stamp);
      }
      return { type: "renewed", lease: question.lease, ttl: ttl ?? 0 };
    }
    const { id, keys } = question.request;
    const left = lessor.remainingTtl(id, stamp.mono);
    const response =
      left === null
        ? create(LeaseTimeToLiveResponse, { id, ttl: -1 })
        : create(LeaseTimeToLiveResponse, {
            id,
            ttl: left,
            grantedTtl: lessor.grantedTtl(id) ?? 0,
            keys: keys ? lessor.keysOf(id) : [],
          });
    return { type: "time-to-live", response };
  }

  #forward(serial: number, question: LeaseQuestion): void {
    const { host } = this.#core;
    const { leader } = host.status();
    if (leader === null || leader === host.id) return;
    host.send(leader, { type: "lease-ask", serial, question } satisfies LeaseMessage);
  }

  #retryAt({ awake }: Stamp): Micros {
    return awake + forwardRetryInterval(this.#core.config);
  }

  #emitExpiry(lease: LeaseId, by: "grant" | "keep-alive" | "leader-change", stamp: Stamp): void {
    const { emit, state } = this.#core;
    if (emit === null) return;
    const end = state.lessor.expiresAt(lease) ?? stamp.mono;
    emit({
      type: "etcd-lease-counted",
      lease,
      ttl: state.lessor.grantedTtl(lease) ?? 0,
      expiresIn: end - stamp.mono,
      by,
    });
  }
}
