/**
 * Tracks leases: their expiry in simulation time, their attached keys, and how they ended. The leader counts down on
 * its own clock, so the remaining time is scaled by that clock's drift.
 */
import { type Micros, MILLION, SECOND } from "../../../base/units.ts";
import type { ProcessId } from "../../../bus/command.ts";
import { LEASES_SHOWN as RENEWALS_SHOWN } from "../../../trace/lab-view.ts";
import { TrackedMap } from "../../../trace/tracked-map.ts";
import { leaseHex, type LeaseId } from "../core/api/ids.ts";
import type { EtcdEvent } from "../core/events.ts";
import type { LeaseSpan, LeaseView } from "../view.ts";

export interface LeasesState {
  readonly leases: readonly LeaseView[];
  readonly spans: readonly LeaseSpan[];
  readonly attached: readonly (readonly [string, string])[];
  readonly drifts: readonly (readonly [ProcessId, number])[];
  readonly counter: ProcessId | null;
}

export const NO_LEASES: LeasesState = { leases: [], spans: [], attached: [], drifts: [], counter: null };

/** How long an ended lease stays visible. */
const VISIBLE_AFTER_END: Micros = 30 * SECOND;
const LEASES_SHOWN = 200;

export class LeaseTracker {
  readonly kept: TrackedMap<string, LeaseView>;
  readonly spans: TrackedMap<string, LeaseSpan>;
  /** How much of the leases' history is kept. A lock lab needs none, because its own fold follows the lock. */
  history: "none" | "latest" | "complete" = "none";
  /** The trace event that is being folded. */
  event = 0;
  /** The lease that each key is attached to. */
  readonly #attached: Map<string, string>;
  /** Clock drift by process, in parts per million. */
  readonly #drifts: Map<ProcessId, number>;
  /** The leader that is counting the leases down. */
  #counter: ProcessId | null;
  /** The earliest time at which an ended lease is removed. */
  #nextRemovalAt: Micros = 0;

  constructor({ leases, spans, attached, drifts, counter }: LeasesState) {
    this.spans = new TrackedMap(spans);
    this.kept = new TrackedMap(leases);
    this.#attached = new Map(attached);
    this.#drifts = new Map(drifts);
    this.#counter = counter;
  }

  onGrant(lease: LeaseId, ttl: number, at: Micros, client: ProcessId | null): void {
    const id = leaseHex(lease);
    const known = this.kept.get(id);
    // The leader may already have started the countdown.
    const before = known !== undefined && known.endedAt === null ? known : newLease(id, ttl, at);
    this.#put({ ...before, ttl, grantedTo: before.grantedTo ?? client }, at);
    this.kept.limit(LEASES_SHOWN);
  }

  onExpirySet(by: ProcessId, at: Micros, event: EtcdEvent & { type: "etcd-lease-counted" }): void {
    if (event.by === "keep-alive" && this.#isReplaced(by)) return;
    const id = leaseHex(event.lease);
    const known = this.kept.get(id);
    const lease = known !== undefined && known.endedAt === null ? known : newLease(id, event.ttl, at);
    this.#counter = by;
    this.#put(
      {
        ...lease,
        expiresAt: at + Math.round((event.expiresIn * MILLION) / this.#rate(by)),
        renewedAt: at,
        ...(event.by === "keep-alive" && { keptAliveAt: at }),
        by: event.by,
        renewals: lease.renewals + (event.by === "keep-alive" ? 1 : 0),
        state: "alive",
      },
      at,
    );
  }

  /** Stops all countdowns, if `by` is the member that was running them. */
  stopCountdowns(by: ProcessId, at: Micros): void {
    if (by !== this.#counter) return;
    this.#counter = null;
    for (const lease of this.kept.all())
      if (lease.endedAt === null && lease.expiresAt !== null) this.#put({ ...lease, expiresAt: null }, at);
  }

  /** A leader that does not know of its successor goes on timing leases, but can no longer end one. */
  #isReplaced(leader: ProcessId): boolean {
    return this.#counter !== null && this.#counter !== leader;
  }

  onExpire(by: ProcessId, lease: LeaseId): void {
    if (this.#isReplaced(by)) return;
    const known = this.kept.get(leaseHex(lease));
    if (known !== undefined && known.endedAt === null) this.kept.put({ ...known, state: "expiring" });
  }

  onEnd(lease: LeaseId, at: Micros): void {
    const known = this.kept.get(leaseHex(lease));
    if (known === undefined || known.endedAt !== null) return this.#endSpan(leaseHex(lease), at);
    for (const key of known.keys) this.#attached.delete(key);
    const state = known.state === "expiring" ? "expired" : "revoked";
    this.#put({ ...known, state, endedAt: at, expiresAt: null, keys: [] }, at);
    this.#nextRemovalAt = 0;
  }

  /** @param lease in hexadecimal, or null if the key is detached or deleted */
  attach(key: string, lease: string | null): void {
    const before = this.#attached.get(key) ?? null;
    if (before === lease) return;
    const old = before === null ? undefined : this.kept.get(before);
    if (old !== undefined) this.kept.put({ ...old, keys: old.keys.filter((other) => other !== key) });
    this.#attached.delete(key);
    const now = lease === null ? undefined : this.kept.get(lease);
    if (now === undefined) return;
    this.#attached.set(key, now.id);
    this.kept.put({ ...now, keys: [...now.keys, key] });
  }

  onClockChange(process: ProcessId, driftPpm: number, at: Micros): void {
    const before = this.#rate(process);
    this.#drifts.set(process, driftPpm);
    if (process !== this.#counter) return;
    for (const lease of this.kept.all()) {
      if (lease.expiresAt === null || lease.expiresAt <= at) continue;
      const left = Math.round(((lease.expiresAt - at) * before) / this.#rate(process));
      this.kept.put({ ...lease, expiresAt: at + left });
    }
  }

  settle(at: Micros): void {
    if (at < this.#nextRemovalAt) return;
    let next = Infinity;
    for (const { id, endedAt } of this.kept.all()) {
      if (endedAt === null) continue;
      if (endedAt + VISIBLE_AFTER_END <= at) this.kept.remove(id);
      else next = Math.min(next, endedAt + VISIBLE_AFTER_END);
    }
    this.#nextRemovalAt = next;
  }

  /** @param leases all leases in a snapshot */
  replace(leases: readonly { readonly lease: LeaseId; readonly ttl: number }[], at: Micros): void {
    const now = new Set(leases.map(({ lease }) => leaseHex(lease)));
    for (const { lease, ttl } of leases) this.onGrant(lease, ttl, at, null);
    for (const { id } of this.kept.all()) if (!now.has(id)) this.kept.remove(id);
    for (const lease of this.kept.all()) if (lease.keys.length > 0) this.kept.put({ ...lease, keys: [] });
    for (const { id } of this.spans.all()) if (!now.has(id)) this.#endSpan(id, at);
    this.#attached.clear();
  }

  state(): LeasesState {
    return {
      leases: this.kept.all(),
      spans: this.spans.all(),
      attached: [...this.#attached],
      drifts: [...this.#drifts],
      counter: this.#counter,
    };
  }

  /** Stores a change to a lease's lifetime or countdown. */
  #put(lease: LeaseView, at: Micros): void {
    this.kept.put(lease);
    if (this.history === "none") return;
    const { id, grantedTo: client, expiresAt, endedAt: to, state } = lease;
    const known = this.spans.get(id);
    // A client can choose its lease's id, and so reuse that of an ended lease.
    const { from, event, leases = [] } = known?.to === null ? known : { from: at, event: this.event };
    const isSame = to !== null || leases.at(-1)?.expiresAt === expiresAt;
    const renewed = isSame ? leases : [...leases, { from: at, expiresAt, span: expiresAt && expiresAt - at }];
    this.spans.put({
      id,
      client,
      identity: id,
      token: null,
      isLease: true,
      from,
      to,
      event,
      leases: this.history === "complete" ? renewed : renewed.slice(-RENEWALS_SHOWN),
      ...(to !== null && { ending: state === "expired" ? state : "revoked" }),
    });
    if (this.history === "latest") this.spans.limit(LEASES_SHOWN);
  }

  /** Ends the span of a lease that the view no longer has. */
  #endSpan(id: string, at: Micros): void {
    const span = this.spans.get(id);
    if (span?.to === null) this.spans.put({ ...span, to: at });
  }

  #rate(process: ProcessId): number {
    return MILLION + (this.#drifts.get(process) ?? 0);
  }
}

function newLease(id: string, ttl: number, at: Micros): LeaseView {
  return {
    id,
    ttl,
    grantedTo: null,
    grantedAt: at,
    expiresAt: null,
    renewedAt: at,
    by: "grant",
    renewals: 0,
    keys: [],
    state: "alive",
    endedAt: null,
  };
}
