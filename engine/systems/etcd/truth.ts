/** Who really holds a lock on etcd: by the highest index that any member has applied. */
import { SECOND } from "../../base/units.ts";
import type { LeaseId } from "../../etcd/api/ids.ts";
import type { EtcdEvent } from "../../etcd/events.ts";
import type { Change } from "../../etcd/mvcc/history.ts";
import type { RequestKey } from "../../replica/events.ts";
import type { ProcessId } from "../../sim/command.ts";
import type { TraceEvent } from "../../sim/events.ts";
import { clientOf, type Counted, type Gone, type Place, type Truth } from "../contract/truth.ts";

interface EtcdKey {
  readonly owner: ProcessId | null;
  readonly created: number;
  readonly modified: number;
  readonly lease: LeaseId;
  readonly value: string;
}

interface EtcdFacts {
  index: number;
  revision: number;
  keys: Map<string, EtcdKey>;
  readonly leases: Map<LeaseId, Counted>;
  readonly gone: Map<string, Gone>;
  /** Who asked for what is on its way through the log, and for each lease. */
  readonly asked: Map<RequestKey, ProcessId>;
  readonly lessees: Map<LeaseId, ProcessId>;
}

/** `prefix`: the keys under it, the lowest create revision first. `key`: that key, and the lease that it hangs on. */
export class EtcdTruth implements Truth {
  readonly #name: string;
  readonly #mode: "prefix" | "key";
  /** As it was last asked for; null: something has changed since. */
  #queue: readonly Place[] | null = null;
  #facts: EtcdFacts = {
    index: 0,
    revision: 0,
    keys: new Map(),
    leases: new Map(),
    gone: new Map(),
    asked: new Map(),
    lessees: new Map(),
  };

  constructor(name: string, mode: "prefix" | "key") {
    this.#name = name;
    this.#mode = mode;
  }

  add(traced: TraceEvent): boolean {
    const told = traced.event;
    if (told.type === "etcd-lease-counted") {
      this.#queue = null;
      const { at } = traced;
      const counted = { at, expiresAt: at + told.expiresIn, span: told.ttl * SECOND };
      this.#facts.leases.set(told.lease, counted);
      return [...this.#facts.keys.values()].some(({ lease }) => lease === told.lease);
    }
    if (told.type === "etcd-restored") return this.#restored(told);
    if (told.type === "etcd-proposed") {
      this.#facts.asked.set(told.key, clientOf(told.call));
      return false;
    }
    if (told.type !== "etcd-applied" || told.index <= this.#facts.index) return false;
    this.#facts.index = told.index;
    this.#facts.revision = told.revision;
    const asker = this.#facts.asked.get(told.key) ?? null;
    this.#facts.asked.delete(told.key);
    if (told.granted !== null && asker !== null) this.#facts.lessees.set(told.granted.lease, asker);
    if (told.ended !== null) this.#facts.lessees.delete(told.ended);
    if (told.changes.length === 0) return false;
    if (!told.changes.some(({ kv }) => this.#isOurs(kv.key))) return false;
    this.#queue = null;
    const { keys, gone } = this.#facts;
    for (const { tombstone, kv, main } of told.changes) {
      if (!this.#isOurs(kv.key)) continue;
      const before = keys.get(kv.key);
      if (before !== undefined && tombstone)
        gone.set(this.#identity(kv.key, before), told.ended === null ? "deleted" : "lease-ended");
      if (tombstone) keys.delete(kv.key);
      else keys.set(kv.key, this.#keyOf(kv, main, asker));
    }
    return true;
  }

  /** Whose lease it hangs on; without one, who wrote it. */
  #keyOf({ createRevision, lease, value }: Change["kv"], main: number, asker: ProcessId | null): EtcdKey {
    return {
      owner: this.#facts.lessees.get(lease) ?? asker,
      created: createRevision || main,
      modified: main,
      lease,
      value,
    };
  }

  /** A member starts from a snapshot: news only when it is ahead of all that was told before. */
  #restored({ revision, changes }: Extract<EtcdEvent, { readonly type: "etcd-restored" }>): boolean {
    if (revision <= this.#facts.revision) return false;
    this.#queue = null;
    this.#facts.revision = revision;
    const keys = new Map<string, EtcdKey>();
    for (const { tombstone, kv, main } of changes) {
      if (!this.#isOurs(kv.key)) continue;
      if (tombstone) keys.delete(kv.key);
      else keys.set(kv.key, this.#keyOf(kv, main, this.#facts.keys.get(kv.key)?.owner ?? null));
    }
    for (const [key, held] of this.#facts.keys)
      if (!keys.has(key)) this.#facts.gone.set(this.#identity(key, held), "forgotten");
    this.#facts.keys = keys;
    return true;
  }

  queue(): readonly Place[] {
    this.#queue ??= this.#sorted();
    return this.#queue;
  }

  /** The one of that very name. */
  protected key(): EtcdKey | undefined {
    return this.#facts.keys.get(this.#name);
  }

  #sorted(): readonly Place[] {
    const { keys, leases } = this.#facts;
    return [...keys]
      .map(([key, held]): Place => {
        const counted = leases.get(held.lease);
        return {
          identity: this.#identity(key, held),
          owner: held.owner,
          order: held.created,
          expiresAt: counted?.expiresAt ?? null,
          renewedAt: counted?.at ?? null,
          span: counted?.span ?? null,
        };
      })
      .sort((a, b) => (a.order ?? 0) - (b.order ?? 0));
  }

  endsAt(): null {
    return null;
  }

  whyGone(identity: string): Gone | null {
    return this.#facts.gone.get(identity) ?? null;
  }

  state(): unknown {
    return copyOfEtcd(this.#facts);
  }

  restore(state: unknown): void {
    this.#facts = copyOfEtcd(state as EtcdFacts);
    this.#queue = null;
  }

  #isOurs(key: string): boolean {
    return this.#mode === "key" ? key === this.#name : key.startsWith(`${this.#name}/`);
  }

  #identity(key: string, { lease }: EtcdKey): string {
    return this.#mode === "key" ? lease : key;
  }
}

function copyOfEtcd(facts: EtcdFacts): EtcdFacts {
  return {
    ...facts,
    keys: new Map(facts.keys),
    leases: new Map(facts.leases),
    gone: new Map(facts.gone),
    asked: new Map(facts.asked),
    lessees: new Map(facts.lessees),
  };
}
