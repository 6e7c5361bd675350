/** Tracks which live leases each external client uses. etcd itself does not record who owns a lease. */
import type { ProcessId } from "../bus/command.ts";
import { WORKER_LINKS_MAX } from "../bus/commands/outside.ts";
import type { TraceEvent } from "../bus/events.ts";
import type { LeaseId } from "../systems/etcd/core/api/ids.ts";
import { namedLease } from "../systems/etcd/core/api/named-lease.ts";
import { type Dialled, diallersOf } from "./dialling.ts";

export class ClientLeases {
  /** The slot of the client that was last granted the lease or renewed it, or null before the first response. */
  readonly #users = new Map<LeaseId, ProcessId | null>();
  /** The connections that have named each live lease. */
  readonly #connections = new Map<LeaseId, Set<number>>();
  readonly #open = new Map<number, Dialled>();
  /** Every member applies every entry. Only the first to do so counts. */
  #appliedIndex = 0;

  of(slot: ProcessId): LeaseId[] {
    return [...this.#users].flatMap(([lease, user]) => (user === slot ? [lease] : []));
  }

  add({ process, at, event }: TraceEvent): void {
    if (event.type === "etcd-applied" && event.index > this.#appliedIndex) {
      this.#appliedIndex = event.index;
      if (event.granted !== null) this.#users.set(event.granted.lease, null);
      if (event.ended !== null) for (const map of [this.#users, this.#connections]) map.delete(event.ended);
    } else if (event.type === "outside-asked") this.#link(namedLease(event.method, event.body), event.connection);
    else if (event.type === "outside-opened")
      this.#open.set(event.connection, { process: process ?? "", member: event.member, openedAt: at });
    else if (event.type === "outside-closed") this.#open.delete(event.connection);
    else if (event.type === "outside-heard" && "body" in event.frame) {
      if (event.method !== "Lease/LeaseGrant" && event.method !== "Lease/LeaseKeepAlive") return;
      const { id } = event.frame.body as { readonly id: LeaseId };
      if (this.#users.has(id)) this.#users.set(id, process);
      this.#link(id, event.connection);
    }
  }

  /**
   * The leases that the connection has named, and the other connections that have named them.
   *
   * @param holding the leases with which a lock is held
   */
  workerAt(connection: number, holding: readonly string[]): { others: number[]; leases: string[] } {
    const named = [...this.#connections].filter(([, users]) => users.has(connection));
    const dialler = named.length > 0 ? undefined : this.#diallerOf(connection, holding);
    const own = [...named, ...[...this.#connections].filter(([lease]) => lease === dialler)].slice(-WORKER_LINKS_MAX);
    const others = new Set(own.flatMap(([, users]) => [...users].filter((one) => one !== connection)));
    return { others: [...others].slice(-WORKER_LINKS_MAX), leases: own.map(([lease]) => lease) };
  }

  #diallerOf(connection: number, holding: readonly string[]): LeaseId | undefined {
    const own = this.#open.get(connection);
    const linked = [...this.#connections].flatMap(([lease, users]) =>
      [...this.#open].flatMap(([one, dialled]) => (users.has(one) ? [[dialled, lease] as const] : [])),
    );
    const diallers = own === undefined ? [] : diallersOf(own, linked);
    // Waiters make few calls, so the holder is the likelier caller.
    return diallers.length === 1 ? diallers[0] : diallers.find((lease) => holding.includes(lease));
  }

  #link(lease: LeaseId | null, connection: number): void {
    if (lease === null || !this.#users.has(lease)) return;
    const users = this.#connections.get(lease) ?? new Set();
    // A client may open a connection for each renewal.
    if (users.size >= WORKER_LINKS_MAX) users.delete(users.values().next().value as number);
    this.#connections.set(lease, users.add(connection));
  }

  /** A new process does not inherit the leases of the slot's previous one. */
  forget(slot: ProcessId): void {
    for (const lease of this.of(slot)) this.#users.set(lease, null);
  }
}
