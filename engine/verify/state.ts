/** The simulation state that predicates and targets read. It is derived from the trace and has no display limits. */
import type { Micros } from "../base/units.ts";
import type { ConfState, RaftRole } from "../raft/types.ts";
import { linkKey, type ProcessId } from "../bus/command.ts";
import type { TraceEvent } from "../bus/events.ts";
import type { SimulatorConfig } from "../bus/simulator.ts";
import type { Bytes } from "../systems/etcd/core/api/bytes.ts";
import type { MvccChange } from "../systems/etcd/core/mvcc/history.ts";
import { type Cluster, hasQuorum, leaderOf } from "../trace/quorum.ts";
import type { ConfView } from "../trace/view.ts";
import { TracedLog } from "./raft-log.ts";

export type ProcessStatus = "running" | "paused" | "down";

export interface ProcessState {
  readonly id: ProcessId;
  readonly kind: "member" | "client";
  status: ProcessStatus | "absent";
  /** Null for a process that is down or does not run Raft. */
  role: RaftRole | null;
  /** Whether its latest role, before any crash, was leader. */
  wasLeader: boolean;
  term: number;
  conf: ConfState | null;
}

export interface LockClaim {
  readonly client: ProcessId;
  readonly lock: string;
  /** `lost`: the servers no longer list the client, which has not released the lock. */
  readonly state: "waits" | "holds" | "lost";
  readonly heldAt: Micros | null;
  /** The lease of an external client's lock key, if it has one. */
  readonly lease?: string;
}

/** The lock clients of a run: a lab's programs, or external clients. */
export interface LockClients {
  readonly ids: readonly ProcessId[];
  named(name: string): readonly ProcessId[];
  claims(): readonly LockClaim[];
  /** The number of the operating system process that last connected as this external client. */
  instanceOf?(client: ProcessId): number | undefined;
  /** The live leases that an external client was granted, renews or holds a lock with. */
  leasesOf?(client: ProcessId): readonly string[];
  /** The other connections and the live leases of the worker that uses an external client's connection. */
  workerAt?(connection: number): { readonly others: number[]; readonly leases: string[] };
  /** When the lock was lost that a rival has acquired, or released, most recently after such a loss. */
  lastTakenOver?(milestone: "acquired" | "released"): Micros | null;
  /** Whether the real process behind an external client can be paused or killed. Default: true. */
  canStop?(client: ProcessId, how: "pause" | "crash"): boolean;
}

export class State {
  readonly processes: ReadonlyMap<ProcessId, Readonly<ProcessState>>;
  readonly clients: LockClients;
  /** The winner of the latest election, even if it has crashed since. */
  lastElected: ProcessId | null = null;
  /** Each member's Raft log. It stays empty where the servers do not run Raft. */
  readonly logs: ReadonlyMap<ProcessId, TracedLog>;
  /** The changes that brought the etcd store to its highest revision. Each new revision has a new array. */
  latestChanges: readonly MvccChange[] = [];
  readonly #machines: readonly ProcessState[];
  readonly #cuts = new Set<string>();
  readonly #keys = new Map<Bytes, Bytes>();
  #revision = 0;
  /** Cached until a process or a link changes, because predicates read these after every round. */
  #leader: { readonly id: ProcessId | null } | undefined;
  #hasQuorum: boolean | undefined;

  constructor({ processes }: SimulatorConfig, clients?: LockClients) {
    const all = processes.map(
      ({ id, kind }): ProcessState => ({
        id,
        kind,
        status: "absent",
        role: null,
        wasLeader: false,
        term: 0,
        conf: null,
      }),
    );
    const ids = all.filter(({ kind }) => kind === "client").map(({ id }) => id);
    this.processes = new Map(all.map((process) => [process.id, process]));
    this.#machines = all.filter(({ kind }) => kind === "member");
    this.logs = new Map(this.#machines.map(({ id }) => [id, new TracedLog()]));
    this.clients = clients ?? { ids, named: (name) => ids.filter((id) => id === name), claims: () => [] };
  }

  get members(): readonly Readonly<ProcessState>[] {
    return this.#machines.filter(({ status }) => status !== "absent");
  }

  /** The leader that reaches a quorum in its term. A deposed or isolated leader does not count. */
  get leader(): ProcessId | null {
    return (this.#leader ??= { id: leaderOf(this.#cluster())?.id ?? null }).id;
  }

  get hasQuorum(): boolean {
    return (this.#hasQuorum ??= hasQuorum(this.#cluster()));
  }

  /** The value at the highest revision that any etcd member has applied. */
  value(key: Bytes): Bytes | undefined {
    return this.#keys.get(key);
  }

  /** Takes over the state of another run of the same configuration. */
  copyFrom(other: State): void {
    for (const [id, process] of other.processes) this.#update(id, process);
    for (const [id, log] of other.logs) this.logs.get(id)?.copyFrom(log);
    for (const link of other.#cuts) this.#cuts.add(link);
    for (const [key, value] of other.#keys) this.#keys.set(key, value);
    this.lastElected = other.lastElected;
    this.latestChanges = other.latestChanges;
    this.#revision = other.#revision;
  }

  add({ process, event }: TraceEvent): void {
    if (process !== null) this.logs.get(process)?.add(event);
    switch (event.type) {
      case "cut":
      case "mended":
        for (const link of event.links) this.#cuts[event.type === "cut" ? "add" : "delete"](linkKey(link));
        return this.#update(null, {});
      case "booted":
      case "resumed":
        return this.#update(process, { status: "running" });
      case "paused":
        return this.#update(process, { status: "paused" });
      case "crashed":
      case "panicked":
        return this.#update(process, { status: "down", role: null });
      case "retired":
        return this.#update(process, { status: "absent", role: null });
      case "recovered":
        return this.#update(process, { role: "follower", wasLeader: false, term: event.term });
      case "role-changed":
        if (event.role === "leader") this.lastElected = process;
        return this.#update(process, { role: event.role, wasLeader: event.role === "leader", term: event.term });
      case "conf-switched":
        return this.#update(process, { conf: event.conf });
      case "founded":
        this.#revision = 0;
        return;
      case "etcd-restored":
      case "etcd-applied":
        if (event.revision <= this.#revision) return;
        this.#revision = event.revision;
        this.latestChanges = event.changes;
        if (event.type === "etcd-restored") this.#keys.clear();
        for (const { tombstone, kv } of event.changes) {
          if (tombstone) this.#keys.delete(kv.key);
          else this.#keys.set(kv.key, kv.value);
        }
        return;
      default:
    }
  }

  #update(id: ProcessId | null, changes: Partial<ProcessState>): void {
    const process = id === null ? undefined : this.processes.get(id);
    if (process !== undefined) Object.assign(process, changes);
    [this.#leader, this.#hasQuorum] = [undefined, undefined];
  }

  #cluster(): Cluster {
    const members = this.#machines.map(({ id, status, role, term, conf }) => ({
      id,
      liveness: status === "running" ? status : ("crashed" as const),
      role: role ?? ("follower" as const),
      term,
      conf: conf as ConfView | null,
    }));
    return { members, cuts: this.#cuts };
  }
}

/** Predicates are evaluated after each round, and after these events, because one round can apply several entries. */
export function isStateBoundary({ event }: TraceEvent): boolean {
  return event.type === "etcd-applied";
}
