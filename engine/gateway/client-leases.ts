/** Tracks which live leases each external client uses. etcd itself does not record who owns a lease. */
import type { ProcessId } from "../sim/command.ts";
import type { TraceEvent } from "../sim/events.ts";
import type { LeaseId } from "../systems/etcd/core/api/ids.ts";

export class ClientLeases {
  /** The slot of the client that was last granted the lease or renewed it, or null before the first response. */
  readonly #users = new Map<LeaseId, ProcessId | null>();
  /** Every member applies every entry. Only the first to do so counts. */
  #appliedIndex = 0;

  of(slot: ProcessId): LeaseId[] {
    return [...this.#users].flatMap(([lease, user]) => (user === slot ? [lease] : []));
  }

  add({ process, event }: TraceEvent): void {
    if (event.type === "etcd-applied" && event.index > this.#appliedIndex) {
      this.#appliedIndex = event.index;
      if (event.granted !== null) this.#users.set(event.granted.lease, null);
      if (event.ended !== null) this.#users.delete(event.ended);
    } else if (event.type === "outside-heard" && "body" in event.frame) {
      if (event.method !== "Lease/LeaseGrant" && event.method !== "Lease/LeaseKeepAlive") return;
      const { id } = event.frame.body as { readonly id: LeaseId };
      if (this.#users.has(id)) this.#users.set(id, process);
    }
  }

  /** A new process does not inherit the leases of the slot's previous one. */
  forget(slot: ProcessId): void {
    for (const lease of this.of(slot)) this.#users.set(lease, null);
  }
}
