/**
 * Tracks each request from the client's send to the member's response, by joining the member's events for the call with
 * Raft's events for its log entry.
 */
import type { ReplicaEvent, RequestKey } from "../../../replica/events.ts";
import type { MessageId, ProcessId } from "../../../bus/command.ts";
import type { TraceEvent, SimulatorEvent } from "../../../bus/events.ts";
import { TrackedMap } from "../../../trace/tracked-map.ts";
import { CODES } from "../core/api/errors.ts";
import { leaseHex, NO_LEASE } from "../core/api/ids.ts";
import type { ClientFrame, RequestOf, ServerFrame } from "../core/api/methods.ts";
import type { TxnResponse } from "../core/api/messages.ts";
import type { CallId, EtcdEvent } from "../core/events.ts";
import { callId } from "../core/member/core.ts";
import { callLabel } from "../core/member/requests.ts";
import { spanText } from "../core/mvcc/span.ts";
import { keyText } from "../key-text.ts";
import { REQUESTS_SHOWN, type RequestStage, type RequestView } from "../view.ts";
import { decidingComparison, type KeyAt, txnViewOf } from "./comparisons.ts";
import type { RequestPhase } from "./request-notes.ts";

/** A request whose log entry is being tracked. */
interface TrackedRequest {
  readonly call: CallId;
  readonly key: RequestKey;
  /** Members whose log holds the entry now. */
  readonly heldBy: readonly ProcessId[];
}

export interface RequestsState {
  readonly requests: readonly RequestView[];
  readonly followed: readonly TrackedRequest[];
  readonly inFlight: readonly (readonly [MessageId, CallId])[];
}

export const NO_REQUESTS: RequestsState = { requests: [], followed: [], inFlight: [] };

type Sent = SimulatorEvent & { readonly type: "sent" };

export function targetOf(method: string, body: object): RequestView["target"] {
  if (method === "KV/Txn") return targetIn(body);
  const {
    key = "",
    rangeEnd = "",
    lease = NO_LEASE,
  } = body as Partial<RequestOf<"KV/Put"> & RequestOf<"KV/DeleteRange">>;
  if (method === "KV/DeleteRange") return { action: "delete", key: spanText({ key, rangeEnd }, keyText), lease: null };
  if (method !== "KV/Put") return undefined;
  return { action: "put", key: keyText(key), lease: lease === NO_LEASE ? null : leaseHex(lease) };
}

function targetIn({ success = [], failure = [] }: Partial<RequestOf<"KV/Txn">>): RequestView["target"] {
  for (const { requestPut, requestDeleteRange } of [...success, ...failure]) {
    if (requestPut) return targetOf("KV/Put", requestPut);
    if (requestDeleteRange) return targetOf("KV/DeleteRange", requestDeleteRange);
  }
  return undefined;
}

export class RequestTracker {
  readonly kept: TrackedMap<CallId, RequestView>;
  onPhase: ((traced: TraceEvent, request: RequestView, phase: RequestPhase) => void) | null = null;
  readonly #followed: Map<RequestKey, TrackedRequest>;
  /** The calls in flight to a member, by message id. */
  readonly #inFlight: Map<MessageId, CallId>;
  /** The entries in each member's log that it has yet to sync or to commit, so that those events visit no others. */
  readonly #awaited = new Map<ProcessId, Readonly<Record<"durable" | "committed", Set<RequestKey>>>>();
  readonly #keyAt: KeyAt;

  constructor({ requests, followed, inFlight }: RequestsState, keyAt: KeyAt) {
    this.#keyAt = keyAt;
    this.kept = new TrackedMap(requests);
    this.#followed = new Map(followed.map((each) => [each.key, each]));
    this.#inFlight = new Map(inFlight);
    for (const { key, heldBy } of followed) for (const process of heldBy) this.#await(process, key);
  }

  /** The request that created an entry. Undefined if there is none or it is no longer tracked. */
  requestOf(key: RequestKey): RequestView | undefined {
    const followed = this.#followed.get(key);
    return followed && this.kept.get(followed.call);
  }

  // ── network events ──

  onSend(traced: TraceEvent, { message, to, segment, lost }: Sent): void {
    const { at, process } = traced;
    if (process === null || segment === null) return;
    if (segment.part !== "data") return;
    const frame = segment.data as ClientFrame | ServerFrame;
    if (frame.type === "answer")
      return this.#onResponseSent(traced, callId(segment.connection, frame.call), frame.body);
    if (frame.type === "cancel") return this.#onGiveUp(traced, callId(segment.connection, frame.call));
    if (frame.type !== "call") return;
    const id = callId(segment.connection, frame.call);
    if (this.kept.get(id) !== undefined) return;
    const target = targetOf(frame.method, frame.body);
    const request: RequestView = {
      id,
      client: process,
      member: to,
      method: frame.method,
      label: callLabel(frame.method, frame.body),
      ...(target && { target }),
      ...(frame.method === "KV/Txn" && { txn: txnViewOf(frame.body) }),
      sentAt: at,
      steps: [],
      entry: null,
      outcome: "pending",
      error: null,
      revision: null,
    };
    this.kept.put(request);
    this.onPhase?.(traced, request, "sent");
    if (lost === null) this.#inFlight.set(message, id);
    this.#limit();
  }

  /** Only the response shows which branch of a transaction ran. */
  #onResponseSent(traced: TraceEvent, id: CallId, body: object): void {
    const request = this.kept.get(id);
    if (request === undefined) return;
    const updated = "succeeded" in body ? this.#withBranch(request, body as TxnResponse) : request;
    if (updated !== request) this.kept.put(updated);
    this.onPhase?.(traced, updated, "told");
  }

  #withBranch(request: RequestView, response: TxnResponse): RequestView {
    const { txn } = request;
    const decidedBy = txn && decidingComparison(txn, response, this.#keyAt);
    return {
      ...request,
      ...(!response.succeeded && { otherwise: true }),
      ...(txn && decidedBy && { txn: { ...txn, decidedBy } }),
    };
  }

  #onGiveUp(traced: TraceEvent, id: CallId): void {
    const request = this.kept.get(id);
    if (request?.outcome !== "pending") return;
    this.kept.put({ ...request, isCancelled: true });
    this.onPhase?.(traced, request, "given-up");
  }

  onDeliver(message: MessageId): void {
    this.#inFlight.delete(message);
  }

  onLoss(traced: TraceEvent, message: MessageId): void {
    const id = this.#inFlight.get(message);
    if (id === undefined) return;
    this.#inFlight.delete(message);
    const request = this.kept.get(id);
    if (request?.outcome === "pending") this.#step(traced, request, "lost", { outcome: "unknown" });
  }

  // ── member events ──

  onReceive(traced: TraceEvent, { call }: EtcdEvent & { type: "etcd-received" }): void {
    this.#stepOf(traced, call, "received");
  }

  onPropose(traced: TraceEvent, { call, key, forwarded }: EtcdEvent & { type: "etcd-proposed" }): void {
    if (this.kept.get(call) === undefined) return;
    this.#followed.set(key, { call, key, heldBy: [] });
    if (forwarded) this.#stepOf(traced, call, "forwarded");
  }

  onReadConfirmed(traced: TraceEvent, call: CallId): void {
    this.#stepOf(traced, call, "confirmed");
  }

  onAnswer(traced: TraceEvent, { call, revision, error }: EtcdEvent & { type: "etcd-answered" }): void {
    const request = this.kept.get(call);
    if (request === undefined || request.outcome !== "pending") return;
    if (error === null) return this.#step(traced, request, "answered", { outcome: "done", revision });
    // A request that is already in a log may still be applied.
    const open = error.code === CODES.Unavailable || error.code === CODES.DeadlineExceeded;
    const outcome = open && request.entry !== null ? "unknown" : "failed";
    this.#step(traced, request, "refused", { outcome, error: error.message });
  }

  onApplied(traced: TraceEvent, key: RequestKey): void {
    const followed = this.#followed.get(key);
    if (followed !== undefined) this.#recordStageOnce(traced, followed, "applied");
  }

  // ── Raft events ──

  onEntriesShown(traced: TraceEvent, { entries }: ReplicaEvent & { type: "entries-shown" }): void {
    const { process } = traced;
    if (this.#followed.size === 0 || process === null) return;
    for (const { request: key, term, index } of entries) {
      const followed = key === null ? undefined : this.#followed.get(key);
      if (followed === undefined || followed.heldBy.includes(process)) continue;
      this.#followed.set(followed.key, { ...followed, heldBy: [...followed.heldBy, process] });
      this.#await(process, followed.key);
      const request = this.kept.get(followed.call);
      if (request !== undefined && request.entry === null)
        this.#step(traced, request, "proposed", { entry: { term, index } });
    }
  }

  onDurable(traced: TraceEvent, to: number): void {
    this.#recordStageUpTo(traced, to, "durable");
  }

  onCommit(traced: TraceEvent, to: number): void {
    this.#recordStageUpTo(traced, to, "committed");
  }

  onTruncate(process: ProcessId, from: number): void {
    for (const followed of this.#followed.values()) {
      const index = this.kept.get(followed.call)?.entry?.index ?? 0;
      if (index < from || !followed.heldBy.includes(process)) continue;
      this.#followed.set(followed.key, { ...followed, heldBy: followed.heldBy.filter((id) => id !== process) });
    }
  }

  /** Marks as lost the pending requests that a crashed member had received, or that a crashed client had sent. */
  onProcessDown(traced: TraceEvent, process: ProcessId): void {
    for (const request of this.kept.all()) {
      const reached = request.member === process && request.steps.length > 0;
      if (request.outcome === "pending" && (reached || request.client === process))
        this.#step(traced, request, "lost", { outcome: "unknown" });
    }
  }

  /** A new cluster was founded, so the old cluster's entries make no further progress. */
  onClusterFounded(): void {
    this.#followed.clear();
  }

  /** @param members the cluster size. An entry that all members have applied is no longer tracked. */
  settle(members: number): void {
    for (const { key, call } of this.#followed.values()) {
      const request = this.kept.get(call);
      const applied = request?.steps.filter(({ stage }) => stage === "applied").length ?? members;
      if (applied >= members && request?.outcome !== "pending") this.#followed.delete(key);
    }
  }

  state(): RequestsState {
    return {
      requests: this.kept.all(),
      followed: [...this.#followed.values()],
      inFlight: [...this.#inFlight],
    };
  }

  #recordStageUpTo(traced: TraceEvent, to: number, stage: "durable" | "committed"): void {
    const { process } = traced;
    if (process === null) return;
    const awaited = this.#awaited.get(process)?.[stage];
    awaited?.forEach((key) => {
      const followed = this.#followed.get(key);
      if (followed?.heldBy.includes(process) === true) {
        if ((this.kept.get(followed.call)?.entry?.index ?? 0) > to) return;
        this.#recordStageOnce(traced, followed, stage);
      }
      awaited.delete(key);
    });
  }

  #await(process: ProcessId, key: RequestKey): void {
    const awaited = this.#awaited.get(process) ?? { durable: new Set(), committed: new Set() };
    this.#awaited.set(process, awaited);
    awaited.durable.add(key);
    awaited.committed.add(key);
  }

  /** Records a stage once per member, except `committed`, which is recorded once per request. */
  #recordStageOnce(traced: TraceEvent, { call }: TrackedRequest, stage: "durable" | "committed" | "applied"): void {
    const request = this.kept.get(call);
    if (request === undefined) return;
    const known = request.steps.some(
      (step) => step.stage === stage && (stage === "committed" || step.process === traced.process),
    );
    if (!known) this.#step(traced, request, stage, {});
  }

  #stepOf(traced: TraceEvent, call: CallId, stage: RequestStage): void {
    const request = this.kept.get(call);
    if (request !== undefined) this.#step(traced, request, stage, {});
  }

  #step(traced: TraceEvent, request: RequestView, stage: RequestStage, changes: Partial<RequestView>): void {
    const { id, at, process } = traced;
    const step = { stage, at, process: process ?? request.member, event: id };
    const after = { ...request, ...changes, steps: [...request.steps, step] };
    this.kept.put(after);
    this.onPhase?.(traced, after, stage);
  }

  #limit(): void {
    this.kept.limit(REQUESTS_SHOWN);
    // The leftovers of evicted requests have no effect, so they are removed in batches.
    if (Math.max(this.#followed.size, this.#inFlight.size) <= 2 * REQUESTS_SHOWN) return;
    for (const [key, { call }] of this.#followed) if (this.kept.get(call) === undefined) this.#followed.delete(key);
    for (const [message, call] of this.#inFlight) if (this.kept.get(call) === undefined) this.#inFlight.delete(message);
  }
}
