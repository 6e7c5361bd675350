/**
 * The lessor (etcd server/lease/lessor.go). Leases, their TTLs and their keys are replicated; expiry times exist only
 * on the leader, on its own clock.
 *
 * When a lease expires, the leader proposes its revocation through the log. A new leader restarts every lease with its
 * full or last checkpointed TTL plus one election timeout, so a leader change can only extend a lease.
 */
import { ByteReader, ByteWriter } from "../../../../base/bytes.ts";
import { SECOND, type Micros } from "../../../../base/units.ts";
import type { Bytes } from "../api/bytes.ts";
import { type EtcdError, etcdError } from "../api/errors.ts";
import { type LeaseId, NO_LEASE } from "../api/ids.ts";
import type { LeaseBindings } from "../mvcc/mvcc.ts";

/** etcd's MaxLeaseTTL, in seconds. */
export const MAX_LEASE_TTL = 9_000_000_000;
/** How often the leader checks for expired leases. */
export const EXPIRY_CHECK_INTERVAL: Micros = SECOND / 2;
/** The maximum number of revocations in flight. */
const PENDING_REVOKES_MAX = 16;
/** etcd's maximum revocations per second. Each check takes half of them. */
const REVOKES_PER_SECOND = 1_000;
/** If more leases than this expire within one second, the excess is delayed. */
const SPREAD_ABOVE = (3 * REVOKES_PER_SECOND) / 4;
/** The lease checkpoint interval. Only leases with more time left are checkpointed. */
const CHECKPOINT_EVERY: Micros = 300 * SECOND;
/** The maximum number of lease checkpoints in one log entry. */
const CHECKPOINTS_AT_ONCE = 1_000;

interface Lease {
  readonly id: LeaseId;
  /** The granted TTL, in seconds. */
  readonly ttl: number;
  /** The remaining TTL at the last checkpoint, in seconds; 0 if there is none. */
  remaining: number;
  readonly keys: Set<Bytes>;
}

export interface LessorCheckpoint {
  readonly leases: readonly {
    readonly id: LeaseId;
    readonly ttl: number;
    readonly remaining: number;
    readonly keys: readonly Bytes[];
  }[];
  readonly counting: ExpiryState | null;
}

/** Expiry state, kept only by the leader. */
interface ExpiryState {
  /** Each lease's expiry time. */
  readonly expiresAt: readonly (readonly [LeaseId, Micros])[];
  /** Expired leases that wait for a free revocation slot. */
  readonly over: readonly LeaseId[];
  /** Proposed revocations, each with the time at which to retry it. */
  readonly revoking: readonly (readonly [LeaseId, Micros])[];
  /** When each lease's next checkpoint is due. */
  readonly checkpointAt: readonly (readonly [LeaseId, Micros])[];
}

export interface Granted {
  readonly id: LeaseId;
  readonly ttl: number;
}

export class Lessor implements LeaseBindings {
  readonly #minTtl: number;
  readonly #leases = new Map<LeaseId, Lease>();
  /** Null unless this member is the leader. */
  #expiresAt: Map<LeaseId, Micros> | null = null;
  #expired: LeaseId[] = [];
  readonly #revoking = new Map<LeaseId, Micros>();
  readonly #checkpointAt = new Map<LeaseId, Micros>();

  /** @param minTtl the minimum TTL, in seconds: 1.5 election timeouts, rounded up */
  constructor(minTtl: number) {
    this.#minTtl = minTtl;
  }

  // ── replicated ──

  /**
   * Grants a lease that lasts at least `ttl` seconds on the leader's clock. A TTL below the minimum, including zero or
   * a negative one, is raised to the minimum.
   *
   * @param now this member's clock; used only on the leader
   */
  grant(id: LeaseId, ttl: number, now: Micros): Granted | EtcdError {
    if (id === NO_LEASE) return etcdError("LeaseNotFound");
    if (ttl > MAX_LEASE_TTL) return etcdError("LeaseTTLTooLarge");
    if (this.#leases.has(id)) return etcdError("LeaseExist");
    const lease: Lease = { id, ttl: Math.max(ttl, this.#minTtl), remaining: 0, keys: new Set() };
    this.#leases.set(id, lease);
    this.#expiresAt?.set(id, now + lease.ttl * SECOND);
    this.#scheduleCheckpoint(lease, now);
    return { id, ttl: lease.ttl };
  }

  /** Removes a lease and returns its keys, sorted, for the caller to delete. */
  revoke(id: LeaseId): readonly Bytes[] | EtcdError {
    const lease = this.#leases.get(id);
    if (lease === undefined) return etcdError("LeaseNotFound");
    this.#leases.delete(id);
    this.#expiresAt?.delete(id);
    this.#revoking.delete(id);
    this.#checkpointAt.delete(id);
    return [...lease.keys].sort();
  }

  has(id: LeaseId): boolean {
    return this.#leases.has(id);
  }

  attach(id: LeaseId, key: Bytes): void {
    this.#leases.get(id)?.keys.add(key);
  }

  detach(id: LeaseId, key: Bytes): void {
    this.#leases.get(id)?.keys.delete(key);
  }

  /** Applies a lease checkpoint: the remaining TTL, in seconds, for the next leader to use. 0 means the full TTL. */
  setRemaining(id: LeaseId, remaining: number, now: Micros): void {
    const lease = this.#leases.get(id);
    if (lease === undefined) return;
    lease.remaining = remaining;
    this.#scheduleCheckpoint(lease, now);
  }

  // ── queries ──

  /** Lease IDs in order of expiry if that is known, and otherwise in grant order. */
  ids(): readonly LeaseId[] {
    const ends = this.#expiresAt;
    const ids = [...this.#leases.keys()];
    return ends === null ? ids : ids.sort((a, b) => (ends.get(a) ?? 0) - (ends.get(b) ?? 0));
  }

  keysOf(id: LeaseId): readonly Bytes[] {
    return [...(this.#leases.get(id)?.keys ?? [])];
  }

  /** The granted TTL, in seconds; null for an unknown lease. */
  grantedTtl(id: LeaseId): number | null {
    return this.#leases.get(id)?.ttl ?? null;
  }

  /** The lease's expiry time; null for an unknown lease, or if this member is not the leader. */
  expiresAt(id: LeaseId): Micros | null {
    return this.#expiresAt?.get(id) ?? null;
  }

  /** The remaining TTL in whole seconds, truncated towards 0; negative after expiry. Null when `expiresAt` is null. */
  remainingTtl(id: LeaseId, now: Micros): number | null {
    const end = this.expiresAt(id);
    return end === null ? null : Math.trunc((end - now) / SECOND) || 0;
  }

  /** Whether a checkpoint has recorded a reduced TTL, which a renewal must reset. */
  isCheckpointed(id: LeaseId): boolean {
    return (this.#leases.get(id)?.remaining ?? 0) > 0;
  }

  // ── the leader ──

  /** Starts tracking expiry when this member becomes leader. */
  promote(extend: Micros, now: Micros): void {
    this.demote();
    const ends = new Map<LeaseId, Micros>();
    for (const { id, ttl, remaining } of this.#leases.values())
      ends.set(id, now + (remaining || ttl) * SECOND + extend);
    this.#expiresAt = ends.size >= REVOKES_PER_SECOND ? spreadExpiries(ends) : ends;
    for (const lease of this.#leases.values()) this.#scheduleCheckpoint(lease, now);
  }

  demote(): void {
    this.#expiresAt = null;
    this.#expired = [];
    this.#revoking.clear();
    this.#checkpointAt.clear();
  }

  /**
   * Restarts a lease's TTL.
   *
   * @returns the renewed TTL; null if the lease is unknown, or has expired and is being revoked
   */
  renew(id: LeaseId, now: Micros): number | null {
    const lease = this.#leases.get(id);
    const ends = this.#expiresAt;
    if (lease === undefined || ends === null) return null;
    if ((ends.get(id) ?? 0) <= now) return null;
    ends.set(id, now + lease.ttl * SECOND);
    return lease.ttl;
  }

  /** Moves a lease's expiry to `now`. Returns false for an unknown lease, or if this member is not the leader. */
  expire(id: LeaseId, now: Micros): boolean {
    if (this.#expiresAt?.has(id) !== true) return false;
    this.#expiresAt.set(id, now);
    return true;
  }

  hasExpired(now: Micros): boolean {
    return [...(this.#expiresAt?.values() ?? [])].some((end) => end <= now);
  }

  /** Queues the expired leases and returns those to revoke now. `takeMore` returns the rest. */
  takeExpired(now: Micros, retryAfter: Micros): readonly LeaseId[] {
    const waiting = new Set(this.#expired);
    const found: (readonly [LeaseId, Micros])[] = [];
    for (const [id, end] of this.#expiresAt ?? [])
      if (end <= now && !waiting.has(id) && (this.#revoking.get(id) ?? now) <= now) found.push([id, end]);
    found.sort(([, a], [, b]) => a - b);
    for (const [id] of found.slice(0, REVOKES_PER_SECOND / 2)) this.#expired.push(id);
    return this.takeMore(now, retryAfter);
  }

  /** Returns more expired leases to revoke, as applied revocations free their slots. */
  takeMore(now: Micros, retryAfter: Micros): readonly LeaseId[] {
    if (this.#expired.length === 0) return [];
    let room = PENDING_REVOKES_MAX;
    for (const retryAt of this.#revoking.values()) if (retryAt > now) room -= 1;
    const due: LeaseId[] = [];
    let taken = 0;
    while (due.length < room && taken < this.#expired.length) {
      const id = this.#expired[taken] as LeaseId;
      taken += 1;
      if (!this.#leases.has(id)) continue;
      this.#revoking.set(id, now + retryAfter);
      due.push(id);
    }
    this.#expired.splice(0, taken);
    return due;
  }

  /** The remaining TTLs that are due for a checkpoint, up to one log entry's worth. */
  takeCheckpoints(now: Micros): readonly { readonly id: LeaseId; readonly remaining: number }[] {
    const due: { readonly id: LeaseId; readonly remaining: number }[] = [];
    for (const [id, at] of this.#checkpointAt) {
      if (due.length === CHECKPOINTS_AT_ONCE) break;
      if (at > now) continue;
      this.#checkpointAt.delete(id);
      const remaining = Math.ceil(((this.#expiresAt?.get(id) ?? 0) - now) / SECOND);
      // A lease that was just renewed or has expired needs no checkpoint.
      if (remaining > 0 && remaining < (this.#leases.get(id)?.ttl ?? 0)) due.push({ id, remaining });
    }
    return due;
  }

  #scheduleCheckpoint({ id, ttl, remaining }: Lease, now: Micros): void {
    if (this.#expiresAt !== null && (remaining || ttl) * SECOND > CHECKPOINT_EVERY)
      this.#checkpointAt.set(id, now + CHECKPOINT_EVERY);
  }

  // ── state ──

  /** Serializes the replicated state. */
  snapshot(out: ByteWriter): void {
    out.varint(this.#leases.size);
    for (const { id, ttl, remaining } of this.#leases.values()) {
      out.text(id);
      out.varint(ttl);
      out.varint(remaining);
    }
  }

  /** The caller reattaches the keys from the restored store. */
  restore(reader: ByteReader): void {
    this.#leases.clear();
    for (let left = reader.varint(); left > 0; left -= 1) {
      const id = reader.text() as LeaseId;
      const ttl = reader.varint();
      this.#leases.set(id, { id, ttl, remaining: reader.varint(), keys: new Set() });
    }
  }

  checkpoint(): LessorCheckpoint {
    const ends = this.#expiresAt;
    return {
      leases: [...this.#leases.values()].map(({ id, ttl, remaining, keys }) => ({
        id,
        ttl,
        remaining,
        keys: [...keys],
      })),
      counting:
        ends === null
          ? null
          : {
              expiresAt: [...ends],
              over: [...this.#expired],
              revoking: [...this.#revoking],
              checkpointAt: [...this.#checkpointAt],
            },
    };
  }

  resume({ leases, counting }: LessorCheckpoint): void {
    this.#leases.clear();
    for (const { id, ttl, remaining, keys } of leases)
      this.#leases.set(id, { id, ttl, remaining, keys: new Set(keys) });
    this.demote();
    if (counting === null) return;
    this.#expiresAt = new Map(counting.expiresAt);
    this.#expired = [...counting.over];
    for (const [id, at] of counting.revoking) this.#revoking.set(id, at);
    for (const [id, at] of counting.checkpointAt) this.#checkpointAt.set(id, at);
  }
}

/** Spreads out expiry times that fall within one second, to limit the revocation rate (etcd's Promote). */
function spreadExpiries(ends: ReadonlyMap<LeaseId, Micros>): Map<LeaseId, Micros> {
  const sorted = [...ends].sort(([, a], [, b]) => a - b);
  const spreadOut = new Map<LeaseId, Micros>();
  let base = Number.NEGATIVE_INFINITY;
  let window = Number.NEGATIVE_INFINITY;
  let inWindow = 0;
  for (const [id, end] of sorted) {
    if (end > window) {
      base = end;
      window = end + SECOND;
      inWindow = 0;
    }
    inWindow += 1;
    // A lease that expires after the window's base is already that much later, so subtract the offset.
    const delay = inWindow <= SPREAD_ABOVE ? 0 : Math.floor((SECOND * inWindow) / SPREAD_ABOVE) - (end - base);
    if (delay > 0) window = base + delay;
    spreadOut.set(id, end + Math.max(0, delay));
  }
  return spreadOut;
}
