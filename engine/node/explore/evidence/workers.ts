/**
 * Tells apart the workers of one process, such as threads or goroutines. The cluster sees only connections and leases.
 * Connections that name the same lease are one worker's, and a process has several workers if it competes with itself.
 */
import { present } from "../../../base/assert.ts";
import type { Micros } from "../../../base/units.ts";
import { type Dialled, diallersOf } from "../../../gateway/dialling.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { OutsideInput } from "../../../bus/commands/outside.ts";
import type { TraceEvent } from "../../../bus/events.ts";
import { type LeaseId, NO_LEASE } from "../../../systems/etcd/core/api/ids.ts";
import type { PutRequest, TxnRequest } from "../../../systems/etcd/core/api/messages.ts";
import { namedLease } from "../../../systems/etcd/core/api/named-lease.ts";
import type { RelayEvent } from "../../../systems/etcd/core/client/relay.ts";
import { Programs } from "../../../systems/etcd/external/programs.ts";
import { keyText } from "../../../systems/etcd/key-text.ts";
import { keyOf, RequestReader } from "../../../gateway/request-reader.ts";
import { clientPattern, keyPattern } from "./patterns.ts";
import type { TraceReader } from "./replay.ts";
import { attribute, ownersIn, replyStep, requestStep, type RequestStep, type Step } from "./shared-connection.ts";

/** What tells a process's workers apart: connections of their own, or only their leases. */
export type WorkerKind = "connections" | "leases";
/** By the pattern of the process's name. A process with one worker has no entry. */
export type WorkerKinds = ReadonlyMap<string, WorkerKind>;

const QUEUEING = ["KV/Txn", "Lock/Lock", "Election/Campaign"];

interface Connection extends Dialled {
  readonly name: string;
}

/** A request, on this connection and with this lease, for a key that another lease had, and its position in the run. */
type Rivalry = readonly [connection: number, lease: LeaseId | null, owner: LeaseId, position: number];

/** What to add to a process's name for each request, by the id of its command, and for each lease. */
export interface WorkerNames {
  readonly ofRequest: ReadonlyMap<number, string>;
  readonly ofLease: ReadonlyMap<LeaseId, string>;
}

export const processName = (worker: string): string => worker.replace(/ \(worker \d+\)$/, "");

function keysIn({ key, compare = [], success = [] }: Partial<PutRequest & TxnRequest>) {
  return {
    compared: compare.map((one) => one.key),
    put: key === undefined ? success.flatMap(({ requestPut }) => requestPut?.key ?? []) : [key],
  };
}

export class WorkerFinder implements TraceReader {
  readonly #programs = new Programs();
  readonly #instances = new Map<number, string>();
  readonly #connections = new Map<number, Connection>();
  /** The first connection that named each lease. */
  readonly #leases = new Map<LeaseId, number>();
  /** A disjoint-set forest of the connections that have named a lease. */
  readonly #parents = new Map<number, number>();
  /** The leased keys that exist, by their pattern. */
  readonly #keys = new Map<string, Map<string, LeaseId>>();
  readonly #rivalries = new Map<string, Rivalry>();
  readonly #summaries = new RequestReader();
  readonly #steps: Step[] = [];
  /** The grants without a reply, by "connection#call". */
  readonly #grants = new Map<string, RequestStep>();
  #appliedIndex = 0;
  /** The keys that each unanswered write compares and puts, and the connection that last put each key. */
  readonly #writes = new Map<string, { readonly compared: readonly string[]; readonly put: readonly string[] }>();
  readonly #writers = new Map<string, number>();
  /** The pairs of connections of which one lost a comparison over a key that the other had put. */
  readonly #conflicts = new Map<string, readonly [number, number]>();
  /** The position of the last request that named each lease. */
  readonly #lastNamed = new Map<LeaseId, number>();

  add({ id, process, at, event }: TraceEvent): void {
    this.#summaries.add(event);
    if (event.type === "command" && event.command.type === "outside") this.#onInput(id, event.command.input);
    else if (event.type === "etcd-applied" && event.index > this.#appliedIndex) {
      this.#appliedIndex = event.index;
      for (const { tombstone, kv } of event.changes) this.#onKey(keyText(kv.key), tombstone ? NO_LEASE : kv.lease);
    } else if (process !== null && event.type.startsWith("outside-")) {
      this.#programs.add(process, at, event as RelayEvent);
      this.#onRelayEvent(process, event as RelayEvent, at);
    }
  }

  /** Whether a worker asked for a key that another had, or lost a comparison over a key that another had put. */
  get hasCompeted(): boolean {
    const areApart = (pair: readonly [number, number]): boolean =>
      this.#connections.get(pair[0])?.process !== this.#connections.get(pair[1])?.process ||
      (pair.every((one) => this.#parents.has(one)) && this.#groupOf(pair[0]) !== this.#groupOf(pair[1]));
    return (
      [...this.#conflicts.values()].some(areApart) ||
      [...this.#rivalries.values()].some((one) => this.#relationOf(one) !== null)
    );
  }

  /**
   * @param clean those of the clean run, if this run has a fault. One worker that retries with a new lease then looks
   * like two, so a rivalry counts only if the older lease was used again afterwards.
   */
  kinds(clean?: WorkerKinds): WorkerKinds {
    const kinds = new Map(clean);
    for (const rivalry of this.#rivalries.values()) {
      if (clean !== undefined && (this.#lastNamed.get(rivalry[2]) ?? 0) <= rivalry[3]) continue;
      const [name, kind] = [clientPattern(this.#connections.get(rivalry[0])?.name ?? ""), this.#relationOf(rivalry)];
      if (kind !== null && kind !== "processes" && kinds.get(name) !== "leases" && !clean?.has(name))
        kinds.set(name, kind);
    }
    return kinds;
  }

  names(kinds: WorkerKinds): WorkerNames {
    const [ofRequest, ofLease] = [new Map<number, string>(), new Map<LeaseId, string>()];
    const processes = new Map(Array.from(this.#connections.values(), ({ process, name }) => [process, name]));
    for (const [process, name] of processes) {
      const kind = kinds.get(clientPattern(name));
      if (kind === undefined) continue;
      const steps = this.#steps.filter(({ connection }) => this.#connections.get(connection)?.process === process);
      const numbers = kind === "leases" ? attribute(steps) : this.#attributeByConnection(steps);
      for (const [id, number] of numbers.ofRequest) ofRequest.set(id, ` (worker ${number})`);
      for (const [lease, number] of numbers.ofLease) ofLease.set(lease, ` (worker ${number})`);
    }
    return { ofRequest, ofLease };
  }

  #attributeByConnection(steps: readonly Step[]): ReturnType<typeof attribute> {
    const requests = steps.filter((step) => "id" in step);
    const leased = requests.filter(({ lease }) => lease !== null);
    const [{ ofLease: owners }, firsts] = [ownersIn(requests), new Map<number, number>()];
    // A poller may take a new connection and a new lease for each attempt, and is then known by the value that it puts.
    for (const { lease, connection } of leased) {
      const owner = lease === null ? undefined : owners.get(lease);
      if (owner === undefined) continue;
      firsts.set(owner, firsts.get(owner) ?? connection);
      this.#parents.set(this.#groupOf(connection), this.#groupOf(firsts.get(owner) ?? connection));
    }
    const groups = [...new Set(leased.map(({ connection }) => this.#groupOf(connection)))];
    const dialled = (connection: number): Connection =>
      present(this.#connections.get(connection), "an opened connection");
    const linked = Array.from(
      new Set(leased.map(({ connection }) => connection)),
      (one) => [dialled(one), this.#groupOf(one)] as const,
    );
    const numbers = new Map(
      Array.from(new Set(requests.map(({ connection }) => connection)), (one) => {
        const [group = 0, another] = this.#parents.has(one) ? [this.#groupOf(one)] : diallersOf(dialled(one), linked);
        return [one, another === undefined ? groups.indexOf(group) + 1 : 0];
      }),
    );
    const known = requests.filter(({ connection }) => numbers.get(connection) !== 0);
    return {
      ofRequest: new Map(known.map(({ id, connection }) => [id, numbers.get(connection) ?? 0])),
      ofLease: new Map(
        known.flatMap(({ lease, connection }) => (lease === null ? [] : [[lease, numbers.get(connection) ?? 0]])),
      ),
    };
  }

  #onInput(id: number, input: OutsideInput): void {
    if (input.do === "open") this.#instances.set(input.connection, String(input.instance ?? input.name));
    this.#summaries.onInput(input);
    const request = this.#summaries.read(input);
    if (request === null) return;
    const step = requestStep(id, request);
    this.#steps.push(step);
    if (step.lease !== null) this.#lastNamed.set(step.lease, this.#steps.length);
    if (step.method === "LeaseGrant") this.#grants.set(`${step.connection}#${step.call}`, step);
  }

  #onKey(key: string, lease: LeaseId): void {
    const pattern = keyPattern(key);
    const keys = this.#keys.get(pattern) ?? new Map<string, LeaseId>();
    if (lease === NO_LEASE) keys.delete(key);
    else this.#keys.set(pattern, keys.set(key, lease));
  }

  #onRelayEvent(slot: ProcessId, event: RelayEvent, at: Micros): void {
    const { connection } = event;
    if (event.type === "outside-opened") {
      const [process, name] = [`${slot} ${this.#instances.get(connection)}`, this.#programs.kept.get(slot)?.name ?? ""];
      this.#connections.set(connection, { process, name, member: event.member, openedAt: at });
    } else if (event.type === "outside-heard" && "body" in event.frame) {
      const grant = this.#grants.get(`${connection}#${event.frame.call}`);
      if (grant !== undefined) grant.lease = namedLease(event.method, event.frame.body);
      this.#link(connection, grant?.lease ?? null);
      if (event.method !== "Lease/LeaseKeepAlive")
        this.#steps.push(replyStep(connection, event.frame.call, event.frame.body));
      this.#onWritten(connection, event.frame.call, event.frame.body);
    } else if (event.type === "outside-heard") this.#steps.push(replyStep(connection, event.frame.call, {}));
    else if (event.type === "outside-asked") {
      const [lease, key] = [namedLease(event.method, event.body), keyText(keyOf(event.method, event.body))];
      this.#link(connection, lease);
      if (event.method === "KV/Put" || event.method === "KV/Txn")
        this.#writes.set(`${connection}#${event.call}`, keysIn(event.body));
      // A place in a queue is another key of the same pattern. The Lock service appends the lease to the name.
      const queue = QUEUEING.includes(event.method) ? [keyPattern(key), keyPattern(`${key}/0`)] : [];
      const owners = [
        this.#keys.get(keyPattern(key))?.get(key),
        ...queue.map((pattern) => this.#keys.get(pattern)?.values().next().value),
      ];
      const own = event.method === "Watch/Watch" ? this.#leaseBeside(key, connection) : lease;
      for (const owner of owners)
        if (owner !== undefined && owner !== own && !this.#rivalries.has(`${connection} ${own} ${owner}`))
          this.#rivalries.set(`${connection} ${own} ${owner}`, [connection, own, owner, this.#steps.length]);
    }
  }

  #onWritten(connection: number, call: number, { succeeded = true }: { readonly succeeded?: boolean }): void {
    const { compared = [], put = [] } = this.#writes.get(`${connection}#${call}`) ?? {};
    this.#writes.delete(`${connection}#${call}`);
    if (succeeded) for (const key of put) this.#writers.set(key, connection);
    else
      for (const writer of compared.flatMap((key) => this.#writers.get(key) ?? []))
        this.#conflicts.set(`${connection} ${writer}`, [connection, writer]);
  }

  /** A watch names no lease. One on a leased key is a wait in a queue if the watcher has another key like it. */
  #leaseBeside(key: string, connection: number): LeaseId | null {
    for (const [other, lease] of this.#keys.get(keyPattern(key)) ?? []) {
      const first = this.#leases.get(lease);
      if (other !== key && first !== undefined && this.#groupOf(first) === this.#groupOf(connection)) return lease;
    }
    return null;
  }

  /** What separates the two sides of a rivalry, or null if they may be one worker. */
  #relationOf([connection, lease, owner]: Rivalry): WorkerKind | "processes" | null {
    const other = this.#leases.get(owner) ?? connection;
    if (this.#connections.get(connection)?.process !== this.#connections.get(other)?.process) return "processes";
    if (!this.#parents.has(connection)) return null;
    if (this.#groupOf(connection) !== this.#groupOf(other)) return "connections";
    return lease === null ? null : "leases";
  }

  #link(connection: number, lease: LeaseId | null): void {
    if (lease === null) return;
    const first = this.#leases.get(lease) ?? connection;
    this.#leases.set(lease, first);
    // A script may pass a lease on to another process.
    const isOwn = this.#connections.get(first)?.process === this.#connections.get(connection)?.process;
    this.#parents.set(this.#groupOf(connection), this.#groupOf(isOwn ? first : connection));
  }

  #groupOf(connection: number): number {
    let root = connection;
    while ((this.#parents.get(root) ?? root) !== root) root = this.#parents.get(root) ?? root;
    if (this.#parents.has(connection)) this.#parents.set(connection, root);
    return root;
  }
}
