/**
 * Shared types for the recipes of etcd's client/v3/concurrency, written as pure state machines ("routines"). Each
 * transition returns the next step, and the caller performs it and passes back the reply. So a client can run a routine
 * over its connections, and a member over its own store.
 *
 * A step is a call, or a watch whose responses are passed in until another step replaces it (`watch-on` keeps the
 * watch). Names and error messages are etcd's.
 */
import { type Descriptor, create } from "../api/proto.ts";
import { CODES, type EtcdError } from "../api/errors.ts";
import {
  Compare,
  DeleteRangeRequest,
  type Event,
  PutRequest,
  RangeRequest,
  RequestOp,
  type ResponseHeader,
  type TxnRequest,
} from "../api/messages.ts";
import { type Bytes, prefixEnd } from "../api/bytes.ts";
import type { ResponseOf } from "../api/methods.ts";

/** The calls that routines make. */
export type RoutineMethod = "KV/Range" | "KV/Txn" | "KV/DeleteRange" | "Lease/LeaseGrant" | "Lease/LeaseRevoke";

export interface CallStep {
  readonly type: "call";
  readonly method: RoutineMethod;
  readonly body: object;
}

export interface WatchStep {
  readonly type: "watch";
  readonly key: Bytes;
  /** Empty for a single key, as in a range request. */
  readonly rangeEnd: Bytes;
  readonly startRevision: number;
}

/** `failed` carries etcd's error, or one of the package's own, which have the code Unknown. */
export type RoutineStep<Result> =
  | CallStep
  | WatchStep
  | { readonly type: "watch-on" }
  | { readonly type: "done"; readonly result: Result }
  | { readonly type: "failed"; readonly error: EtcdError };

/** The result of the current step. */
export type RoutineReply =
  | { readonly type: "answer"; readonly body: object }
  | { readonly type: "error"; readonly error: EtcdError }
  | { readonly type: "events"; readonly header: ResponseHeader | null; readonly events: readonly Event[] }
  | { readonly type: "watch-ended"; readonly error: EtcdError };

/** The state after a transition, and the next step to perform. */
export interface RoutineTransition<State, Result> {
  readonly state: State;
  readonly step: RoutineStep<Result>;
}

/** An error of the concurrency package itself; over gRPC such errors have the code Unknown. */
export function concurrencyError(message: string): EtcdError {
  return { code: CODES.Unknown, message };
}

export const ELECTION_NOT_LEADER = concurrencyError("election: not leader");
export const ELECTION_NO_LEADER = concurrencyError("election: no leader");
export const MUTEX_LOCKED = concurrencyError("mutex: Locked by another session");
export const MUTEX_SESSION_EXPIRED = concurrencyError("mutex: session is expired");
export const MUTEX_RELEASED = concurrencyError("mutex: lock has already been released");

// ── requests ──

export function call(method: RoutineMethod, body: object): CallStep {
  return { type: "call", method, body };
}

/** Casts a reply's body to the method's response type. */
export function answerOf<M extends RoutineMethod>(_method: M, reply: RoutineReply & { type: "answer" }): ResponseOf<M> {
  return reply.body as ResponseOf<M>;
}

export const rangeOp = (given: Partial<RangeRequest>): RequestOp => op({ requestRange: make(RangeRequest, given) });
export const putOp = (given: Partial<PutRequest>): RequestOp => op({ requestPut: make(PutRequest, given) });
export const deleteOp = (given: Partial<DeleteRangeRequest>): RequestOp =>
  op({ requestDeleteRange: make(DeleteRangeRequest, given) });

/** Compares the key's create revision with `createRevision`; 0 means that the key does not exist. */
export function createdAt(key: Bytes, createRevision: number): Compare {
  return make(Compare, { result: "EQUAL", target: "CREATE", key, createRevision });
}

/** The first or last key under a prefix by create revision (clientv3's WithFirstCreate and WithLastCreate). */
export function byCreate(prefix: Bytes, which: "first" | "last", maxCreateRevision = 0): RangeRequest {
  return make(RangeRequest, {
    key: prefix,
    rangeEnd: prefixEnd(prefix),
    limit: 1,
    sortOrder: which === "first" ? "ASCEND" : "DESCEND",
    sortTarget: "CREATE",
    maxCreateRevision,
  });
}

export function txn(
  compare: readonly Compare[],
  success: readonly RequestOp[],
  failure: readonly RequestOp[] = [],
): TxnRequest {
  return { compare, success, failure };
}

function op(given: Partial<RequestOp>): RequestOp {
  return make(RequestOp, given);
}

function make<T>(of: Descriptor<T>, given: Partial<T>): T {
  return create(of, given);
}
