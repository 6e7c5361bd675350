/**
 * The Lock and Election services (etcd server/etcdserver/api/v3lock, v3election). A routine is one recipe of the
 * concurrency package that the member runs on a client's behalf, using internal RPCs and watches.
 *
 * A routine's errors have the code Unknown, except for DeadlineExceeded, which gRPC recognises itself.
 */
import { unreachable } from "../../../../base/assert.ts";
import { predates } from "../../../../bus/engine-rules.ts";
import type { ConnectionId, Stamp } from "../../../../bus/process.ts";
import type { Bytes } from "../api/bytes.ts";
import { CODES, type EtcdError } from "../api/errors.ts";
import { type LeaseId, NO_LEASE } from "../api/ids.ts";
import {
  CampaignResponse,
  DeleteRangeRequest,
  LeaderKey,
  LeaderResponse,
  LeaseGrantRequest,
  type LeaseGrantResponse,
  LockResponse,
  ProclaimResponse,
  type RangeResponse,
  ResignResponse,
  type TxnResponse,
  UnlockResponse,
  WatchCreateRequest,
  WatchRequest,
  type WatchResponse,
} from "../api/messages.ts";
import type { GrpcMetadata, RequestOf, UnaryMethod } from "../api/methods.ts";
import { create } from "../api/proto.ts";
import {
  abandonCampaign,
  beginCampaign,
  beginObserve,
  campaign,
  type CampaignState,
  type Elected,
  leaderOf,
  leaderRequest,
  observe,
  type ObserveState,
  proclaimError,
  proclaimTxn,
  resignTxn,
} from "../concurrency/election.ts";
import { abandonLock, beginLock, lock, type Locked, type LockState } from "../concurrency/mutex.ts";
import { concurrencyError, type RoutineReply, type RoutineStep } from "../concurrency/routine.ts";
import { RULES } from "../engine-rules.ts";
import { type Caller, isFailure, type MemberCore, NOBODY } from "./core.ts";
import type { LeaseService } from "./leases.ts";
import type { WatchService } from "./watches.ts";

/** Default session TTL of the concurrency package, in seconds. Used when a request has no lease. */
const SESSION_TTL = 60;
const MISSING_LEADER = concurrencyError('"leader" field must be provided');
const CANCELLED: EtcdError = { code: CODES.Canceled, message: "context canceled" };

export type ServiceMethod =
  "Lock/Lock" | "Lock/Unlock" | "Election/Campaign" | "Election/Proclaim" | "Election/Leader" | "Election/Resign";

type Work =
  /** Waiting for the session's lease to be granted. */
  | { readonly at: "session"; readonly then: "lock" | "campaign"; readonly name: Bytes; readonly value: Bytes }
  | { readonly at: "lock"; readonly state: LockState }
  | { readonly at: "campaign"; readonly name: Bytes; readonly state: CampaignState }
  | { readonly at: "observe"; readonly state: ObserveState }
  /** A single internal RPC, whose response becomes the service's response. */
  | { readonly at: "call"; readonly method: ServiceMethod };

interface Running {
  readonly caller: Caller;
  readonly metadata: GrpcMetadata;
  readonly work: Work;
  /** The number of watches opened so far. Each has its own stream. */
  readonly watches: number;
  readonly watching: boolean;
}

export interface RoutinesCheckpoint {
  readonly running: readonly (readonly [number, Running])[];
  readonly ids: number;
}

export class Routines {
  readonly #core: MemberCore;
  readonly #watches: WatchService;
  readonly #leases: LeaseService;
  /** Sends an Observe response. */
  readonly #sendMessage: (caller: Caller, message: object, stamp: Stamp) => void;
  readonly #endStream: (caller: Caller) => void;
  readonly #running = new Map<number, Running>();
  #ids = 0;

  constructor(
    core: MemberCore,
    watches: WatchService,
    leases: LeaseService,
    sendMessage: (caller: Caller, message: object, stamp: Stamp) => void,
    endStream: (caller: Caller) => void,
  ) {
    this.#core = core;
    this.#watches = watches;
    this.#leases = leases;
    this.#sendMessage = sendMessage;
    this.#endStream = endStream;
  }

  begin(caller: Caller, method: ServiceMethod, metadata: GrpcMetadata, body: object, stamp: Stamp): void {
    switch (method) {
      case "Lock/Lock": {
        const { name, lease } = body as RequestOf<"Lock/Lock">;
        return this.#startSession(caller, metadata, "lock", { name, lease, value: "" }, stamp);
      }
      case "Election/Campaign":
        return this.#startSession(caller, metadata, "campaign", body as RequestOf<"Election/Campaign">, stamp);
      case "Lock/Unlock": {
        const { key } = body as RequestOf<"Lock/Unlock">;
        return this.#single(caller, metadata, method, "KV/DeleteRange", create(DeleteRangeRequest, { key }), stamp);
      }
      case "Election/Leader": {
        const { name } = body as RequestOf<"Election/Leader">;
        return this.#single(caller, metadata, method, "KV/Range", leaderRequest(name), stamp);
      }
      case "Election/Proclaim": {
        const { leader, value } = body as RequestOf<"Election/Proclaim">;
        if (leader === null) return this.#core.answer(caller, MISSING_LEADER, stamp);
        this.#leases.ask({ type: "renew", lease: leader.lease }, stamp);
        const txn = proclaimTxn({ key: leader.key, revision: leader.rev, lease: leader.lease }, value);
        return this.#single(caller, metadata, method, "KV/Txn", txn, stamp);
      }
      case "Election/Resign": {
        const { leader } = body as RequestOf<"Election/Resign">;
        if (leader === null) return this.#core.answer(caller, MISSING_LEADER, stamp);
        this.#leases.ask({ type: "renew", lease: leader.lease }, stamp);
        const txn = resignTxn({ key: leader.key, revision: leader.rev, lease: leader.lease });
        return this.#single(caller, metadata, method, "KV/Txn", txn, stamp);
      }
      default:
        return unreachable(method);
    }
  }

  observe(caller: Caller, metadata: GrpcMetadata, name: Bytes, stamp: Stamp): void {
    const { state, step } = beginObserve(name);
    this.#step(this.#add(caller, metadata, { at: "observe", state }), step, stamp);
  }

  /** Handles an internal RPC's response. */
  onResponse(id: number, response: object | EtcdError, stamp: Stamp): void {
    const running = this.#running.get(id);
    if (running === undefined) return;
    const reply: RoutineReply = isFailure(response)
      ? { type: "error", error: response }
      : { type: "answer", body: response };
    this.#reply(id, running, reply, stamp);
  }

  onWatchResponse(id: number, response: WatchResponse, stamp: Stamp): void {
    const running = this.#running.get(id);
    if (running === undefined || !running.watching || response.created) return;
    if (response.canceled) {
      const message = "etcdserver: mvcc: required revision has been compacted";
      return this.#reply(id, running, { type: "watch-ended", error: { code: CODES.OutOfRange, message } }, stamp);
    }
    if (response.events.length === 0) return;
    this.#reply(id, running, { type: "events", header: response.header, events: response.events }, stamp);
  }

  /** When a client disconnects or cancels, its waiter deletes its key. */
  abandon(isGone: (caller: Caller) => boolean, stamp: Stamp): void {
    for (const [id, running] of Array.from(this.#running)) {
      if (!isGone(running.caller)) continue;
      const { work } = running;
      const turn =
        work.at === "lock"
          ? abandonLock(work.state, CANCELLED)
          : work.at === "campaign"
            ? abandonCampaign(work.state, CANCELLED)
            : null;
      this.#unwatch(id, running);
      if (turn === null || turn.step.type !== "call") {
        this.#running.delete(id);
        continue;
      }
      // No caller waits for the result.
      const next = this.#set(id, { ...running, caller: NOBODY, watching: false, work: withState(work, turn.state) });
      this.#callFor(id, next, turn.step.method, turn.step.body, stamp);
    }
  }

  checkpoint(): RoutinesCheckpoint {
    return { running: [...this.#running], ids: this.#ids };
  }

  resume({ running, ids }: RoutinesCheckpoint): void {
    for (const [id, each] of running) this.#running.set(id, each);
    this.#ids = ids;
  }

  // ── internals ──

  #add(caller: Caller, metadata: GrpcMetadata, work: Work): number {
    this.#ids += 1;
    this.#running.set(this.#ids, { caller, metadata, work, watches: 0, watching: false });
    return this.#ids;
  }

  #set(id: number, running: Running): Running {
    this.#running.set(id, running);
    return running;
  }

  #single(
    caller: Caller,
    metadata: GrpcMetadata,
    method: ServiceMethod,
    inner: UnaryMethod,
    body: object,
    stamp: Stamp,
  ): void {
    const id = this.#add(caller, metadata, { at: "call", method });
    this.#core.call({ type: "routine", id }, inner, metadata, body, stamp);
  }

  /** Starts a session. A given lease is renewed once and then left to the client; otherwise a new one is granted. */
  #startSession(
    caller: Caller,
    metadata: GrpcMetadata,
    then: "lock" | "campaign",
    { name, lease, value }: { readonly name: Bytes; readonly lease: LeaseId; readonly value: Bytes },
    stamp: Stamp,
  ): void {
    const id = this.#add(caller, metadata, { at: "session", then, name, value });
    if (lease === NO_LEASE) {
      const body = create(LeaseGrantRequest, { ttl: SESSION_TTL });
      return this.#core.call({ type: "routine", id }, "Lease/LeaseGrant", metadata, body, stamp);
    }
    this.#leases.ask({ type: "renew", lease }, stamp);
    this.#withLease(id, lease, stamp);
  }

  #withLease(id: number, lease: LeaseId, stamp: Stamp): void {
    const running = this.#running.get(id);
    if (running === undefined || running.work.at !== "session") return;
    const { then, name, value } = running.work;
    if (then === "lock") {
      const { state, step } = beginLock(name, lease, this.#core.state.rules);
      this.#set(id, { ...running, work: { at: "lock", state } });
      return this.#step(id, step, stamp);
    }
    const { state, step } = beginCampaign(name, lease, value);
    this.#set(id, { ...running, work: { at: "campaign", name, state } });
    this.#step(id, step, stamp);
  }

  #reply(id: number, running: Running, reply: RoutineReply, stamp: Stamp): void {
    const { work } = running;
    switch (work.at) {
      case "session":
        if (reply.type === "answer") return this.#withLease(id, (reply.body as LeaseGrantResponse).id, stamp);
        return this.#finish(id, reply.type === "error" ? reply.error : CANCELLED, stamp);
      case "call":
        if (reply.type === "answer") return this.#finish(id, serviceAnswer(work.method, reply.body), stamp);
        return this.#finish(id, reply.type === "error" ? reply.error : CANCELLED, stamp);
      case "lock": {
        const { state, step } = lock(work.state, reply);
        this.#set(id, { ...running, work: { at: "lock", state } });
        return this.#step(id, step, stamp);
      }
      case "campaign": {
        const { state, step } = campaign(work.state, reply);
        this.#set(id, { ...running, work: { ...work, state } });
        return this.#step(id, step, stamp);
      }
      case "observe": {
        const { state, step, observed } = observe(work.state, reply);
        this.#set(id, { ...running, work: { at: "observe", state } });
        for (const { header, kv } of observed)
          this.#sendMessage(running.caller, create(LeaderResponse, { header, kv }), stamp);
        return this.#step(id, step, stamp);
      }
      default:
        return unreachable(work);
    }
  }

  #step(id: number, step: RoutineStep<Locked | Elected>, stamp: Stamp): void {
    const running = this.#running.get(id);
    if (running === undefined) return;
    switch (step.type) {
      case "watch-on":
        return;
      case "call":
        this.#unwatch(id, running);
        return this.#callFor(id, this.#set(id, { ...running, watching: false }), step.method, step.body, stamp);
      case "watch": {
        this.#unwatch(id, running);
        const watches = running.watches + 1;
        this.#set(id, { ...running, watches, watching: true });
        const stream = streamOf(id, watches);
        this.#watches.open(stream, { type: "routine", id });
        const { key, rangeEnd, startRevision } = step;
        const createRequest = create(WatchCreateRequest, { key, rangeEnd, startRevision });
        return this.#watches.request(stream, create(WatchRequest, { createRequest }), stamp);
      }
      case "done":
        this.#unwatch(id, running);
        return this.#finish(id, doneAnswer(running.work, step.result), stamp);
      case "failed":
        this.#unwatch(id, running);
        return this.#finish(id, step.error, stamp);
      default:
        return unreachable(step);
    }
  }

  #callFor(id: number, { metadata }: Running, method: UnaryMethod, body: object, stamp: Stamp): void {
    this.#core.call({ type: "routine", id }, method, metadata, body, stamp);
  }

  #unwatch(id: number, { watching, watches }: Running): void {
    if (watching) this.#watches.close(streamOf(id, watches));
  }

  #finish(id: number, response: object | EtcdError, stamp: Stamp): void {
    const running = this.#running.get(id);
    if (running === undefined) return;
    this.#running.delete(id);
    const isOld = predates(RULES.endsRoutinesLikeEtcd, this.#core);
    // etcd's Observe returns without an error when its read or watch fails.
    if (running.work.at === "observe" && !isOld) return this.#endStream(running.caller);
    const keepsCode = !isFailure(response) || (response.code === CODES.DeadlineExceeded && !isOld);
    this.#core.answer(running.caller, keepsCode ? response : { code: CODES.Unknown, message: response.message }, stamp);
  }
}

function withState(work: Work, state: LockState | CampaignState): Work {
  if (work.at === "lock") return { at: "lock", state: state as LockState };
  return work.at === "campaign" ? { ...work, state: state as CampaignState } : work;
}

function streamOf(id: number, watch: number): ConnectionId {
  return `routine ${id}/${watch}`;
}

function doneAnswer(work: Work, result: Locked | Elected): object {
  if (work.at === "campaign") {
    const { leadership, header } = result as Elected;
    const { key, revision: rev, lease } = leadership;
    return create(CampaignResponse, { header, leader: create(LeaderKey, { name: work.name, key, rev, lease }) });
  }
  const { header, key } = result as Locked;
  return create(LockResponse, { header, key });
}

function serviceAnswer(method: ServiceMethod, body: object): object | EtcdError {
  const { header } = body as TxnResponse;
  switch (method) {
    case "Lock/Unlock":
      return create(UnlockResponse, { header });
    case "Election/Proclaim":
      return proclaimError((body as TxnResponse).succeeded) ?? create(ProclaimResponse, { header });
    case "Election/Resign":
      return create(ResignResponse, { header });
    case "Election/Leader": {
      const leader = leaderOf(body as RangeResponse);
      return isFailure(leader) ? leader : create(LeaderResponse, leader);
    }
    case "Lock/Lock":
    case "Election/Campaign":
      return body;
    default:
      return unreachable(method);
  }
}
