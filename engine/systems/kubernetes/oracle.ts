/**
 * The oracle for a Kubernetes election. The leader is the holder named in the Lease, at the highest index that any
 * member has applied. `expiresAt` is the earliest time at which a candidate with an accurate clock may take over; the
 * holder remains until one does.
 */
import { type Micros, SECOND } from "../../base/units.ts";
import type { TraceEvent } from "../../bus/events.ts";
import type { LockLossReason, QueueEntry, Oracle } from "../contract/oracle.ts";
import type { Lease, LeaseSpec } from "./core/api.ts";
import { decodeLease, storageKey, withResourceVersion } from "./core/storage.ts";

interface Facts {
  readonly index: number;
  readonly lease: Lease | null;
  readonly queue: readonly QueueEntry[];
  readonly gone: ReadonlyMap<string, LockLossReason>;
}

export class LeaseOracle implements Oracle {
  readonly #key: string;
  #facts: Facts = { index: 0, lease: null, queue: [], gone: new Map() };

  constructor(name: string) {
    this.#key = storageKey(name);
  }

  add({ event, at }: TraceEvent): boolean {
    if (event.type !== "etcd-applied" || event.index <= this.#facts.index) return false;
    const change = event.changes.find(({ kv }) => kv.key === this.#key);
    if (change === undefined) return false;
    const lease = change.tombstone ? null : withResourceVersion(decodeLease(change.kv.value), change.kv.modRevision);
    const queue = lease === null ? [] : queueEntriesOf(lease.spec, at);
    const [before] = this.#facts.queue;
    let { gone } = this.#facts;
    if (before !== undefined && before.identity !== queue[0]?.identity)
      gone = new Map(gone).set(before.identity, change.tombstone ? "deleted" : "overwritten");
    this.#facts = { index: event.index, lease, queue, gone };
    return true;
  }

  get lease(): Lease | null {
    return this.#facts.lease;
  }

  queue(): readonly QueueEntry[] {
    return this.#facts.queue;
  }

  endsAt(): null {
    return null;
  }

  whyGone(identity: string): LockLossReason | null {
    return this.#facts.gone.get(identity) ?? null;
  }

  state(): Facts {
    return this.#facts;
  }

  restore(state: unknown): void {
    this.#facts = state as Facts;
  }
}

function queueEntriesOf(
  { holderIdentity: identity = "", leaseDurationSeconds = 0 }: LeaseSpec,
  at: Micros,
): readonly QueueEntry[] {
  const span = leaseDurationSeconds * SECOND;
  return identity === "" ? [] : [{ identity, owner: null, order: null, renewedAt: at, expiresAt: at + span, span }];
}
