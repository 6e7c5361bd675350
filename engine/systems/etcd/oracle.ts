/** The actual holder of a lab's etcd lock, and its queue. `ownership.ts` has the definition. */
import { SECOND } from "../../base/units.ts";
import type { LeaseId } from "./core/api/ids.ts";
import type { ResponseOf, ServerFrame } from "./core/api/methods.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { TraceEvent } from "../../bus/events.ts";
import {
  clientOf,
  type Countdown,
  type Listed,
  type LockLossReason,
  type QueueEntry,
  type Oracle,
} from "../contract/oracle.ts";
import { byCreation, type OwnedKey, Ownership, type OwnershipScope, type OwnershipState } from "./ownership.ts";

type EtcdKey = OwnedKey<ProcessId>;

interface Saved {
  readonly ownership: OwnershipState<ProcessId>;
  readonly leases: ReadonlyMap<LeaseId, Countdown>;
  readonly gone: ReadonlyMap<string, LockLossReason>;
}

/** `prefix`: the lock is the keys under its name. `key`: it is one key, and a holder is identified by its lease. */
export class EtcdOracle implements Oracle {
  readonly #name: string;
  readonly #mode: "prefix" | "key";
  readonly #scope: OwnershipScope<ProcessId> = {
    follows: ({ key }) => (this.#mode === "key" ? key === this.#name : key.startsWith(`${this.#name}/`)),
    clientOf,
  };
  #ownership = new Ownership(this.#scope);
  #leases = new Map<LeaseId, Countdown>();
  #gone = new Map<string, LockLossReason>();
  /** Cached. Null after a change. */
  #queue: readonly QueueEntry[] | null = null;

  constructor(name: string, mode: "prefix" | "key") {
    this.#name = name;
    this.#mode = mode;
  }

  add({ at, event }: TraceEvent): boolean {
    if (event.type === "etcd-lease-counted") {
      this.#queue = null;
      this.#leases.set(event.lease, { at, expiresAt: at + event.expiresIn, span: event.ttl * SECOND });
      return [...this.#ownership.keys.values()].some(({ lease }) => lease === event.lease);
    }
    const entry = this.#ownership.add(event);
    if (entry === null || entry.changes.length === 0) return false;
    this.#queue = null;
    const removed = entry.endsLease ? "lease-ended" : "deleted";
    for (const { key, before, after, ending } of entry.changes)
      if (before !== null && after === null)
        this.#gone.set(this.#identity(key, before), ending === "forgotten" ? ending : removed);
    return true;
  }

  queue(): readonly QueueEntry[] {
    this.#queue ??= [...this.#ownership.keys]
      .sort(([, a], [, b]) => byCreation(a, b))
      .map(([key, held]): QueueEntry => {
        const counted = this.#leases.get(held.lease);
        return {
          identity: this.#identity(key, held),
          owner: held.owner,
          order: held.created,
          expiresAt: counted?.expiresAt ?? null,
          renewedAt: counted?.at ?? null,
          span: counted?.span ?? null,
        };
      });
    return this.#queue;
  }

  listedIn(body: unknown, shown: number): Listed | null {
    const frame = body as ServerFrame | null;
    if (this.#mode === "key" || frame?.type !== "answer" || !("kvs" in frame.body)) return null;
    const { kvs } = frame.body as ResponseOf<"KV/Range">;
    return { first: kvs.slice(0, shown).map(({ key }) => key), length: kvs.length };
  }

  /** The key that has exactly the lock's name. */
  protected key(): EtcdKey | undefined {
    return this.#ownership.keys.get(this.#name);
  }

  endsAt(): null {
    return null;
  }

  whyGone(identity: string): LockLossReason | null {
    return this.#gone.get(identity) ?? null;
  }

  state(): Saved {
    return { ownership: this.#ownership.state(), leases: new Map(this.#leases), gone: new Map(this.#gone) };
  }

  restore(state: unknown): void {
    const { ownership, leases, gone } = state as Saved;
    this.#ownership = new Ownership(this.#scope, ownership);
    this.#leases = new Map(leases);
    this.#gone = new Map(gone);
    this.#queue = null;
  }

  #identity(key: string, { lease }: EtcdKey): string {
    return this.#mode === "key" ? lease : key;
  }
}
