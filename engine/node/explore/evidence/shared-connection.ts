/**
 * Attributes calls to the workers of a process that share connections, as the channels of most gRPC libraries do. A
 * worker is known by its leases. A call that names none is attributed by what it repeats from that worker's last
 * request or reply, or to the only worker that is not waiting. Any other call stays unattributed.
 */
import type { RequestSummary } from "../../../gateway/request-reader.ts";
import type { Bytes } from "../../../systems/etcd/core/api/bytes.ts";
import type { LeaseId } from "../../../systems/etcd/core/api/ids.ts";
import type * as m from "../../../systems/etcd/core/api/messages.ts";
import { keyText } from "../../../systems/etcd/key-text.ts";

export interface RequestStep extends Omit<RequestSummary, "body"> {
  /** The id of the trace event. */
  readonly id: number;
  /** The value that it puts with its lease, or else the one that it compares. */
  readonly value: Bytes | null;
  readonly maxCreateRevision: number;
  /** For a grant, this is filled in from its reply. */
  lease: LeaseId | null;
}

export interface ReplyStep extends Pick<RequestSummary, "connection" | "call"> {
  /** The keys and the revisions that it reports. */
  readonly keys: readonly string[];
  readonly revisions: readonly number[];
  readonly succeeded: boolean;
}

export type Step = RequestStep | ReplyStep;

/** Longer values are not compared. */
const VALUE_MAX = 200;
const KEYS_MAX = 10;

export function requestStep(id: number, { body, ...request }: RequestSummary): RequestStep {
  const {
    compare = [],
    success = [],
    maxCreateRevision = 0,
    ...put
  } = body as Partial<m.TxnRequest & m.RangeRequest & m.PutRequest>;
  const value =
    request.lease === null
      ? compare.find(({ target }) => target === "VALUE")?.value
      : (put.value ?? success.find(({ requestPut }) => requestPut !== null)?.requestPut?.value);
  return { ...request, id, value: value?.slice(0, VALUE_MAX) || null, maxCreateRevision };
}

export function replyStep(connection: number, call: number, body: object): ReplyStep {
  const {
    header,
    kvs = [],
    responses = [],
    events = [],
  } = body as Partial<m.RangeResponse & m.TxnResponse & m.WatchResponse>;
  const all = [
    ...kvs,
    ...responses.flatMap(({ responseRange }) => responseRange?.kvs ?? []),
    ...events.flatMap(({ kv }) => kv ?? []),
  ];
  return {
    connection,
    call,
    keys: all.slice(0, KEYS_MAX).map(({ key }) => keyText(key)),
    succeeded: "succeeded" in body && body.succeeded === true,
    revisions: [header?.revision ?? 0, ...all.slice(0, 1).map(({ createRevision }) => createRevision)],
  };
}

interface Worker {
  readonly number: number;
  /** `ready`: it has had its reply, and may make a call. `watching`: it waits for an event on `keys`. */
  state: "calling" | "ready" | "watching" | "finished";
  /** The keys of its last request and reply. */
  keys: readonly (string | null)[];
  /** The revisions in the reply to its last request with a lease. */
  revisions: readonly number[];
}

/** Follows what each worker is doing, through the requests that are attributed to it and their replies. */
class Workers {
  /** In the order in which their states last changed. */
  readonly #byNumber = new Map<number, Worker>();
  readonly #callers = new Map<string, readonly [Worker, RequestStep]>();

  get all(): Worker[] {
    return [...this.#byNumber.values()];
  }

  onRequest(number: number, request: RequestStep): void {
    const { method, key } = request;
    if (method === "LeaseKeepAlive") return;
    const worker = this.#byNumber.get(number) ?? { number, state: "ready", keys: [], revisions: [] };
    this.#callers.set(callOf(request), [worker, request]);
    const state = method === "Watch" ? "watching" : method === "LeaseRevoke" ? "finished" : "calling";
    this.#update(worker, { state, keys: [key] });
  }

  onReply(reply: ReplyStep): void {
    const caller = this.#callers.get(callOf(reply));
    if (caller === undefined) return;
    const [worker, request] = caller;
    if (request.method === "Watch") return this.#wake(reply.keys);
    if (worker.state !== "calling") return;
    const revisions = request.lease === null ? worker.revisions : reply.revisions;
    // A worker that has just put a key is not the one that watches it next.
    const hasPut = reply.succeeded || request.method === "Put";
    const keys = [request.key, ...reply.keys].filter((key) => !hasPut || key !== request.key);
    this.#update(worker, { state: "ready", keys, revisions });
  }

  /** Workers share a stream of watch events, so an event wakes whoever waits for its key. */
  #wake(keys: readonly string[]): void {
    for (const worker of this.all)
      if (worker.state === "watching" && keys.some((key) => worker.keys.includes(key)))
        this.#update(worker, { state: "ready" });
  }

  #update(worker: Worker, change: Partial<Worker>): void {
    this.#byNumber.delete(worker.number);
    this.#byNumber.set(worker.number, Object.assign(worker, change));
  }
}

const callOf = ({ connection, call }: Step): string => `${connection}#${call}`;

/** The number of the worker, from 1, of each request by its id and of each lease. */
export function attribute(steps: readonly Step[]): { ofRequest: Map<number, number>; ofLease: Map<LeaseId, number> } {
  const { ofLease, ofValue, ofKey } = ownersIn(steps.filter((step) => "id" in step));
  const ofRequest = new Map<number, number>();
  const workers = new Workers();
  for (const step of steps) {
    if (!("id" in step)) {
      workers.onReply(step);
      continue;
    }
    const { lease, value, key, isWrite } = step;
    const number =
      (lease === null ? undefined : ofLease.get(lease)) ??
      ofValue.get(`${key} ${value}`) ??
      (isWrite ? ofKey.get(key) : undefined) ??
      inferred(step, workers.all, ofKey.get(key))?.number;
    if (number === undefined) continue;
    ofRequest.set(step.id, number);
    workers.onRequest(number, step);
  }
  return { ofRequest, ofLease };
}

/**
 * Workers that fit equally well are about to make the same call, so the one that was ready first gets it.
 *
 * @param owner the only worker that puts the request's key. It is the last to be suspected of watching it.
 */
function inferred(
  { method, key, maxCreateRevision, lease }: RequestStep,
  workers: readonly Worker[],
  owner: number | undefined,
): Worker | undefined {
  if (lease !== null || method === "LeaseGrant") return undefined;
  const ready = workers
    .filter(({ state }) => state === "ready")
    .sort((a, b) => Number(a.number === owner) - Number(b.number === owner));
  const fitting = ready.find((worker) =>
    method === "Watch"
      ? worker.keys.includes(key)
      : maxCreateRevision > 0 && worker.revisions.includes(maxCreateRevision + 1),
  );
  return fitting ?? (ready.length === 1 && workers.every(({ state }) => state !== "calling") ? ready[0] : undefined);
}

/**
 * A lease is a worker, unless it puts the same value as an earlier one: some libraries take a new lease for each
 * attempt. A value or a key identifies a worker only if the workers use different ones.
 */
export function ownersIn(requests: readonly RequestStep[]): {
  ofLease: Map<LeaseId, number>;
  ofValue: Map<string, number>;
  ofKey: Map<string | null, number | undefined>;
} {
  const puts = requests.filter(({ lease, key }) => lease !== null && key !== null);
  const values = new Map(puts.map(({ key }) => [key, new Set<Bytes | null>()]));
  for (const { key, value } of puts) values.get(key)?.add(value);
  const ofLease = new Map<LeaseId, number>();
  const ofValue = new Map<string, number>();
  const ofKey = new Map<string | null, number | undefined>();
  let count = 0;
  for (const { lease, key, value } of puts) {
    const name = `${key} ${value}`;
    const number = ofLease.get(lease as LeaseId) ?? ofValue.get(name) ?? (count += 1);
    ofLease.set(lease as LeaseId, number);
    if (value !== null && (values.get(key)?.size ?? 0) > 1) ofValue.set(name, number);
    ofKey.set(key, !ofKey.has(key) || ofKey.get(key) === number ? number : undefined);
  }
  return { ofLease, ofValue, ofKey };
}
