/** Follows each worker's calls: their effects, the stretches between them, and the attempts that were refused. */
import type { Bytes } from "../../../systems/etcd/core/api/bytes.ts";
import type { RelayEvent } from "../../../systems/etcd/core/client/relay.ts";
import { contains } from "../../../systems/etcd/core/mvcc/span.ts";
import { type Intent, intentsOf } from "../../../systems/etcd/external/intent.ts";
import { CallList, type TracedCall } from "./calls.ts";

const LOG_MAX = 20_000;

export interface WorkerState {
  /** Its last call and its last reply, apart from renewals. */
  last: TracedCall;
  heardAt: number;
  /** When it was last refused each key that it has not acquired since. */
  readonly refused: Map<Bytes, number>;
}

interface Pending {
  readonly call: TracedCall;
  intents: readonly Intent[];
}

export class Requests {
  readonly calls = new CallList();
  readonly log: TracedCall[] = [];
  readonly workers = new Map<string, WorkerState>();
  /** The unary calls without a reply, by "connection#call". */
  readonly pending = new Map<string, Pending>();
  /** The latest call of each id, which may be applied after it has failed for its client. */
  readonly #byId = new Map<string, TracedCall>();
  readonly #onFalseRelease: (worker: string, key: Bytes, refusedAt: number) => void;

  constructor(onFalseRelease: (worker: string, key: Bytes, refusedAt: number) => void) {
    this.#onFalseRelease = onFalseRelease;
  }

  callOf(id: string): TracedCall | undefined {
    return this.#byId.get(id);
  }

  /** @param hasKey whether the worker has a leased key */
  onCall(call: TracedCall, id: number, hasKey: boolean): void {
    this.calls.add(call);
    if (this.log.length < LOG_MAX) this.log.push(call);
    if (call.method === "LeaseKeepAlive") return void (call.keepsKey = hasKey);
    this.#byId.set(`${call.connection}#${id}`, call);
    this.endStretch(call.worker, call.time, call.lock, hasKey);
    const refused = this.workers.get(call.worker)?.refused ?? new Map<Bytes, number>();
    this.workers.set(call.worker, { last: call, heardAt: Infinity, refused });
  }

  /** The worker calls etcd again, or leaves. */
  endStretch(worker: string, time: number, lock: TracedCall["lock"], hasKey: boolean): void {
    const { last, heardAt = Infinity } = this.workers.get(worker) ?? {};
    if (last === undefined) return;
    last.keepsKey = hasKey;
    if (hasKey && lock !== "waits" && heardAt < time) last.quiet = [heardAt, time];
  }

  add(worker: string, event: RelayEvent, time: number): void {
    const state = this.workers.get(worker);
    if (event.type === "outside-closed")
      for (const id of this.pending.keys()) if (id.startsWith(`${event.connection}#`)) this.pending.delete(id);
    if (event.type === "outside-cancelled") this.pending.delete(`${event.connection}#${event.call}`);
    if (event.type === "outside-asked" && state !== undefined) this.#onAsked(worker, state, event);
    if (event.type !== "outside-heard" || event.method === "Lease/LeaseKeepAlive" || state === undefined) return;
    state.heardAt = time;
    const id = `${event.connection}#${event.frame.call}`;
    const { call, intents = [] } = this.pending.get(id) ?? {};
    this.pending.delete(id);
    if (call?.effect === undefined && "body" in event.frame)
      for (const intent of intents) if (intent.is === "acquire") state.refused.set(intent.key, time);
  }

  #onAsked(worker: string, { refused }: WorkerState, event: RelayEvent & { type: "outside-asked" }): void {
    const id = `${event.connection}#${event.call}`;
    const [call, intents] = [this.#byId.get(id), intentsOf(event.method, event.body)];
    if (call === undefined || event.method === "Watch/Watch") return;
    this.pending.set(id, { call, intents });
    for (const [key, refusedAt] of refused) {
      if (!intents.some((one) => one.is === "delete" && contains(one.span, key))) continue;
      refused.delete(key);
      this.#onFalseRelease(worker, key, refusedAt);
    }
  }
}
