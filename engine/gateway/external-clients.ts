/** Tracks external clients and their locks, for fault conditions and for the run's report. */
import type { Micros } from "../base/units.ts";
import type { CommandOf, ProcessId } from "../bus/command.ts";
import type { TraceEvent } from "../bus/events.ts";
import { NO_LEASE } from "../systems/etcd/core/api/ids.ts";
import { Expiries } from "../systems/etcd/expiries.ts";
import { slotOf } from "../systems/etcd/external/calls.ts";
import { isNews, type LockEvent, strongestState } from "../systems/etcd/external/claims.ts";
import { LockTracker, type StoreEvent } from "../systems/etcd/external/tracker.ts";
import { SLOTS } from "../systems/etcd/external/view.ts";
import { keyText } from "../systems/etcd/key-text.ts";
import type { LockClaim, LockClients } from "../verify/state.ts";
import { ClientLeases } from "./client-leases.ts";
import type { FaultNotice, RunNotice } from "./notices.ts";
import { Takeovers } from "./takeovers.ts";

type Untimed<Notice> = Notice extends unknown ? Omit<Notice, "time"> : never;

export class ExternalClients implements LockClients {
  readonly ids = SLOTS;
  /** The names of all clients that have connected. */
  readonly names = new Set<string>();
  readonly canStop: NonNullable<LockClients["canStop"]>;
  readonly #leases = new ClientLeases();
  readonly #instances = new Map<ProcessId, number | undefined>();
  readonly #tracker = new LockTracker((event) => this.#onLockEvent(event));
  readonly #takeovers = new Takeovers();
  #now: Micros = 0;
  readonly #expiries = new Expiries<string>();
  readonly #listener: (notice: Untimed<Exclude<RunNotice, FaultNotice>>) => void;
  /** Whether the current trace event has been reported as a lock's event, which says more than its keys do. */
  #isReported = false;
  /** Cached, because predicates read the claims after every round. Null after a change. */
  #claims: readonly LockClaim[] | null = null;

  constructor(
    listener: (notice: Untimed<Exclude<RunNotice, FaultNotice>>) => void,
    canStop: ExternalClients["canStop"] = () => true,
  ) {
    this.canStop = canStop;
    this.#listener = listener;
    this.#tracker.onStoreEvent = (event) => this.#onStoreEvent(event);
  }

  /** The keys that have lost their lease and still exist. */
  get stuck(): { readonly client: string; readonly lock: string }[] {
    return this.#tracker.claims.flatMap(({ isStuck, goneAt, name, lock }) =>
      isStuck && goneAt === null ? [{ client: name, lock }] : [],
    );
  }

  add(traced: TraceEvent): void {
    this.#isReported = false;
    this.#now = traced.at;
    this.#takeovers.add(traced);
    this.#tracker.add(traced);
    this.#leases.add(traced);
    if (traced.event.type === "command" && traced.event.command.type === "outside") this.#onInput(traced.event.command);
    if (traced.event.type === "outside-opened" && traced.process !== null)
      for (const name of this.namesAt(traced.process)) this.names.add(name);
  }

  namesAt(slot: ProcessId): string[] {
    const program = this.#tracker.programs.kept.get(slot);
    return program === undefined ? [] : [program.name];
  }

  named(name: string): readonly ProcessId[] {
    return this.#tracker.programs.kept
      .all()
      .flatMap((one) => (one.program === name || one.name === name ? [one.id] : []));
  }

  claims(): readonly LockClaim[] {
    this.#claims ??= this.#tracker.claims.flatMap((claim) => {
      const { client, lock, state, heldAt, lease } = claim;
      const counts = state === "holds" || state === "lost" || (state === "waits" && this.#tracker.isBlocked(claim));
      return counts ? [{ client: slotOf(client), lock, state, heldAt, ...(lease !== NO_LEASE && { lease }) }] : [];
    });
    return this.#claims;
  }

  instanceOf(slot: ProcessId): number | undefined {
    return this.#instances.get(slot);
  }

  leasesOf(slot: ProcessId): readonly string[] {
    const locks = this.claims().flatMap(({ client, state, lease }) =>
      client === slot && state !== "lost" ? (lease ?? []) : [],
    );
    return [...new Set([...this.#leases.of(slot), ...locks])];
  }

  workerAt(connection: number): ReturnType<ClientLeases["workerAt"]> {
    const holding = this.claims().flatMap(({ state, lease }) => (state === "holds" ? (lease ?? []) : []));
    return this.#leases.workerAt(connection, holding);
  }

  lastTakenOver(milestone: "acquired" | "released"): Micros | null {
    return this.#takeovers.latest[milestone];
  }

  lockStateOf(slot: ProcessId): LockClaim["state"] | null {
    return strongestState(this.claims().filter(({ client }) => client === slot));
  }

  #onInput({ client: slot, input }: CommandOf<"outside">): void {
    if (input.do !== "open" || input.instance === this.#instances.get(slot)) return;
    this.#instances.set(slot, input.instance);
    this.#leases.forget(slot);
  }

  #onStoreEvent(event: StoreEvent): void {
    if (this.#isReported) return;
    const [{ client }, keys] = [event, event.keys.map(keyText)];
    if (event.type === "expired") {
      this.#expiries.onExpiry(client, keys);
      for (const key of keys) this.#takeovers.onLost(key, this.#now);
      return this.#listener({ type: "lease-expired", client, keys, revision: event.revision });
    }
    const next = this.#expiries.onWrite(client, keys, true);
    if (next !== null) this.#listener({ type: "wrote-next", client, key: next.key, after: next.after ?? "" });
  }

  #onLockEvent(event: LockEvent): void {
    const {
      claim: { name, lock, heldAt },
      by,
      key,
    } = event;
    this.#claims = null;
    if (event.type === "waits" && key !== undefined) {
      const message = `${name} waits for ${lock} behind ${key}, because every older key under that prefix is in its queue`;
      this.#listener({ type: "warning", message });
    }
    if (!isNews(event)) return;
    const [{ type }, held] = [event, heldAt !== null];
    this.#isReported = true;
    if (type === "acquired") this.#takeovers.onAcquired(lock);
    else if (type === "released") this.#takeovers.onReleased(lock);
    else if (held && type !== "write" && type !== "stuck") this.#takeovers.onLost(lock, this.#now);
    const cause = by === undefined || type === "released" ? {} : { by };
    this.#listener({
      type: type === "write" ? "stale-write" : type,
      client: name,
      lock,
      held,
      ...cause,
      ...(key !== undefined && { key }),
    });
  }
}
