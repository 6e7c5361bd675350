/** Derives the facts of a run from its trace, with each worker of a process as a client of its own. */
import { RequestReader } from "../../../gateway/request-reader.ts";
import type { CommandOf, ProcessId } from "../../../bus/command.ts";
import type { TraceEvent } from "../../../bus/events.ts";
import { type LeaseId, NO_LEASE } from "../../../systems/etcd/core/api/ids.ts";
import type { RelayEvent } from "../../../systems/etcd/core/client/relay.ts";
import { spanText } from "../../../systems/etcd/core/mvcc/span.ts";
import { Expiries } from "../../../systems/etcd/expiries.ts";
import { isNews, type LockEvent, strongestState } from "../../../systems/etcd/external/claims.ts";
import { LockTracker } from "../../../systems/etcd/external/tracker.ts";
import { keyText } from "../../../systems/etcd/key-text.ts";
import { Ownership, type OwnershipUpdate } from "../../../systems/etcd/ownership.ts";
import { clientPattern } from "./patterns.ts";
import { type Recorded, replay, type TraceReader } from "./replay.ts";
import { Requests } from "./requests.ts";
import type { Fact, Evidence } from "./types.ts";
import { keysAtEnd, type LeaseState, waitsAtEnd } from "./waits.ts";
import { Watches } from "./watches.ts";
import { WorkerFinder, type WorkerKinds, type WorkerNames, processName } from "./workers.ts";

type Untimed<One> = One extends unknown ? Omit<One, "time"> : never;
/** "p1/1/7#3" is call 3 of connection 7. */
const idOf = (call: string): string => call.slice(call.lastIndexOf("/") + 1);

type Take = Evidence["takes"][number];

/** @param kinds those of the clean run. Default: this is the clean run. */
export function evidenceOf(record: Recorded, kinds?: WorkerKinds): Evidence {
  const finder = new WorkerFinder();
  replay(record, finder);
  const workers = finder.kinds(kinds);
  const reader = new EvidenceReader(workers, finder.names(workers));
  const { time, isWhole } = replay(record, reader);
  const { keys, waits, ...rest } = reader.finish(time);
  return {
    ...rest,
    keys: isWhole ? keys : [],
    waits: isWhole ? waits : [],
    workers,
    isWhole,
  };
}

export function hasCompetition(record: Recorded): boolean {
  const finder = new WorkerFinder();
  replay(record, finder);
  return finder.hasCompeted;
}

class EvidenceReader implements TraceReader {
  readonly #kinds: WorkerKinds;
  readonly #workers: WorkerNames;
  /** What to add to the process's name for the latest request of each "connection#call". */
  readonly #suffixes = new Map<string, string>();
  readonly #locks = new Set<string>();
  readonly #facts: Fact[] = [];
  readonly #tracker = new LockTracker(
    (event) => this.#onLockEvent(event),
    undefined,
    (connection, call) => this.#suffixes.get(`${connection}#${call}`) ?? "",
  );
  readonly #summaries = new RequestReader();
  readonly #expiries = new Expiries<string>();
  /** The name of each connection's process. */
  readonly #names = new Map<number, string>();
  readonly #leases = new Map<LeaseId, LeaseState>();
  /** The takes of recognised locks by claim, and those of leased keys by key. */
  readonly #takes = { locks: new Map<string, Take>(), keys: new Map<string, Take>(), allKeys: [] as Take[] };
  /** The workers whose lease has expired with its keys, until they have another. */
  readonly #expired = new Set<string>();
  /** The worker that had written each key that the current entry changes, if it is another than now. */
  readonly #overwritten = new Map<string, string>();
  readonly #ownership = new Ownership<string>({
    follows: () => true,
    clientOf: (call) => this.#workerOf(idOf(call)),
  });
  readonly #requests = new Requests((worker, key, refusedAt) =>
    this.#note({ is: "false-release", worker, key: keyText(key), refusedAt }),
  );
  readonly #watches = new Watches(({ watch, key, ...missed }) =>
    this.#note({
      is: "missed-event",
      worker: watch.worker,
      watched: spanText(watch, keyText),
      key: keyText(key),
      ...missed,
    }),
  );
  #time = 0;

  constructor(kinds: WorkerKinds, workers: WorkerNames) {
    this.#kinds = kinds;
    this.#workers = workers;
  }

  add(traced: TraceEvent, time: number): void {
    const { process, event } = traced;
    this.#time = time;
    const [update, before] = [this.#ownership.add(event), this.#facts.length];
    if (update !== null) this.#noteWriters(update);
    const blindDelete = update && this.#blindDeleteIn(update);
    this.#tracker.add(traced);
    // The tracker takes such a delete for the holder's own release, unless it knows who called.
    const last = this.#facts.at(-1);
    if (blindDelete && this.#facts.length > before && last?.is === "lock" && last.type === "released")
      this.#facts[this.#facts.length - 1] = { ...blindDelete, time };
    this.#summaries.add(event);
    if (update !== null && event.type === "etcd-applied") {
      if (event.granted) this.#leases.set(event.granted.lease, { ttl: event.granted.ttl, renewedAt: null });
      this.#watches.onChanges(event.changes);
      this.#onApplied(update, event.ended, this.#facts.length > before);
    } else if (event.type === "command" && event.command.type === "outside") this.#onInput(traced.id, event.command);
    else if (process !== null && event.type.startsWith("outside-")) this.#onRelayEvent(process, event as RelayEvent);
  }

  finish(time: number): Omit<Evidence, "workers" | "isWhole"> {
    const { locks, allKeys } = this.#takes;
    const state = {
      time,
      keys: this.#ownership.keys,
      leases: this.#leases,
      requests: this.#requests,
      watches: this.#watches.open,
    };
    return {
      calls: this.#requests.calls,
      log: this.#requests.log,
      facts: this.#facts,
      takes: this.#locks.size > 0 ? [...locks.values()] : allKeys,
      locks: [...this.#locks],
      keys: keysAtEnd(state, (key) => this.#takes.keys.get(key)?.time ?? 0),
      waits: waitsAtEnd(state),
    };
  }

  #note(fact: Untimed<Fact>): void {
    this.#facts.push({ ...fact, time: this.#time });
  }

  /** @param id "connection#call" */
  #workerOf(id: string): string {
    return (this.#names.get(Number.parseInt(id, 10)) ?? "") + (this.#suffixes.get(id) ?? "");
  }

  /** For a call whose worker is unknown, this is the state of the whole process. */
  #stateOf(worker: string): { lock: "holds" | "lost" | "waits" | null; hasKey: boolean } {
    const isOwn = (name: string): boolean => name === worker || processName(name) === worker;
    const own = this.#tracker.claims.filter(
      (claim) => isOwn(claim.name) && (claim.state !== "waits" || this.#tracker.isBlocked(claim)),
    );
    return { lock: strongestState(own), hasKey: [...this.#takes.keys.values()].some((take) => isOwn(take.worker)) };
  }

  #onInput(event: number, { client: slot, input }: CommandOf<"outside">): void {
    this.#summaries.onInput(input);
    const request = this.#summaries.read(input);
    if (request === null) return;
    const { call: id, body: _, ...summary } = request;
    const suffix = this.#workers.ofRequest.get(event) ?? "";
    this.#suffixes.set(`${summary.connection}#${id}`, suffix);
    // The relay has not opened the connection yet if its first request came in the same instant.
    const client = this.#names.get(summary.connection) ?? this.#tracker.programs.kept.get(slot)?.name ?? "client";
    const [worker, workers] = [client + suffix, this.#kinds.get(clientPattern(client))];
    const { lock, hasKey } = this.#stateOf(worker);
    const renewed = summary.method === "LeaseKeepAlive" && summary.lease !== null && this.#leases.get(summary.lease);
    if (renewed) renewed.renewedAt = this.#time;
    this.#requests.onCall({ ...summary, time: this.#time, seconds: 0, client, worker, workers, lock }, id, hasKey);
  }

  #onRelayEvent(slot: ProcessId, event: RelayEvent): void {
    const { connection } = event;
    if (event.type === "outside-opened")
      this.#names.set(connection, this.#tracker.programs.kept.get(slot)?.name ?? event.name);
    if (event.type === "outside-closed")
      for (const [worker, { last }] of this.#requests.workers) {
        const state = last.connection === connection ? this.#stateOf(worker) : null;
        if (state !== null) this.#requests.endStretch(worker, this.#time, state.lock, state.hasKey);
      }
    const call = "frame" in event ? event.frame.call : "call" in event ? event.call : 0;
    const worker = this.#workerOf(`${connection}#${call}`);
    this.#requests.add(worker, event, this.#time);
    this.#watches.add(worker, event);
  }

  /** A plain delete of a holder's key, while another worker of its process has lost that lock and may not know it. */
  #blindDeleteIn({ call, changes: [change] }: OwnershipUpdate<string>): Untimed<Fact> | undefined {
    if (call === null || change?.after !== null || this.#requests.callOf(idOf(call))?.method !== "DeleteRange")
      return undefined;
    const claims = this.#tracker.claims.filter(
      ({ key, name }) => key === change.key && processName(name) === processName(change.by ?? ""),
    );
    const holder = claims.find(({ state }) => state === "holds");
    const loser = claims.find(
      ({ state, heldAt, name }) => state === "lost" && heldAt !== null && name !== holder?.name,
    );
    return (
      holder &&
      loser && {
        is: "blind-delete",
        worker: processName(holder.name),
        key: keyText(change.key),
        holder: holder.name,
        loser: loser.name,
      }
    );
  }

  #noteWriters({ changes }: OwnershipUpdate<string>): void {
    this.#overwritten.clear();
    for (const { key, before, by } of changes)
      if (before?.writer && before.writer !== by) this.#overwritten.set(keyText(key), before.writer);
  }

  /** @param isReported whether the entry is an event of a recognised lock, which says more than its keys do */
  #onApplied(update: OwnershipUpdate<string>, ended: LeaseId | null, isReported: boolean): void {
    const { call, lessee = "", revision, changes } = update;
    const keys = changes.map(({ key }) => keyText(key));
    for (const change of changes) this.#followLeasedKey(change);
    if (ended !== null && call === null) {
      const last = this.#facts.at(-1);
      if (isReported && last?.is === "lock") this.#facts[this.#facts.length - 1] = { ...last, keys };
      else this.#note({ is: "expired", worker: lessee, keys, revision });
      if (!isReported) this.#expiries.onExpiry(lessee, keys);
      if (!isReported && keys.length > 0) this.#expired.add(lessee);
    }
    const [first] = changes;
    if (call === null || first?.by == null) return;
    const [worker, key, lease] = [first.by, keyText(first.key), first.after?.lease ?? NO_LEASE];
    const traced = this.#requests.callOf(idOf(call));
    if (traced) traced.effect = { key, isDelete: first.after === null, ttl: this.#leases.get(lease)?.ttl ?? null };
    if (lease !== NO_LEASE) this.#expired.delete(worker);
    if (ended !== null || isReported) return;
    const next = this.#expiries.onWrite(worker, keys, true);
    // The writer may be one of several workers, and unknown.
    const loser = this.#tracker.claims.find(
      ({ name, state, heldAt }) => state === "lost" && heldAt !== null && processName(name) === worker,
    );
    const expired = [...this.#expired].find((one) => one === worker || processName(one) === worker) ?? loser?.name;
    // A put on a live lease, such as a new place in a queue, is a fresh start.
    if (expired !== undefined && lease === NO_LEASE)
      this.#note({ is: "late-write", worker, key, expired, after: this.#overwritten.get(key) });
    else if (next !== null) this.#note({ is: "wrote-next", worker: worker, key: next.key, after: next.after ?? "" });
  }

  #followLeasedKey({ key: bytes, after, ending }: OwnershipUpdate<string>["changes"][number]): void {
    const [{ keys, allKeys }, key] = [this.#takes, keyText(bytes)];
    const take = keys.get(key);
    if (take !== undefined && ending !== null) {
      take.releasedAt = ending === "released" ? this.#time : null;
      keys.delete(key);
    }
    if (after?.owner == null || after.lease === NO_LEASE || keys.has(key)) return;
    this.#requests.workers.get(after.owner)?.refused.delete(bytes);
    const taken = this.#takeOf(after.owner, key, after.lease);
    keys.set(key, taken);
    allKeys.push(taken);
  }

  #takeOf(worker: string, lock: string, lease: LeaseId): Take {
    return {
      time: this.#time,
      worker,
      client: processName(worker),
      lock,
      ttl: this.#leases.get(lease)?.ttl ?? 0,
      releasedAt: null,
    };
  }

  #onLockEvent(event: LockEvent): void {
    const {
      claim: { id, name, lock, lease, heldAt },
      by,
      key,
    } = event;
    const held = heldAt !== null;
    const take = this.#takes.locks.get(id);
    this.#locks.add(lock);
    if (event.type === "waits" && key !== undefined) this.#note({ is: "behind", worker: name, lock, key });
    if (!isNews(event)) return;
    const { type } = event;
    if (type === "acquired") this.#takes.locks.set(id, this.#takeOf(name, lock, lease));
    if (type === "released" && take !== undefined) take.releasedAt = this.#time;
    const cause = {
      ...(by !== undefined && { by }),
      ...(key !== undefined && { key, after: this.#overwritten.get(key) }),
    };
    this.#note({ is: "lock", type: type === "write" ? "stale-write" : type, worker: name, lock, held, ...cause });
  }
}
