/**
 * Leader election (etcd client/v3/concurrency/election.go). Candidates queue as for a lock (`mutex.ts`): each creates a
 * key that holds its value, and the oldest key leads. To proclaim is to change the leader's value.
 */
import { assert, unreachable } from "../../../../base/assert.ts";
import type { Bytes } from "../api/bytes.ts";
import type { EtcdError } from "../api/errors.ts";
import type { LeaseId } from "../api/ids.ts";
import type { KeyValue, RangeRequest, RangeResponse, ResponseHeader, TxnRequest } from "../api/messages.ts";
import { lockKey, lockPrefix } from "./mutex.ts";
import {
  answerOf,
  byCreate,
  call,
  createdAt,
  deleteOp,
  ELECTION_NO_LEADER,
  ELECTION_NOT_LEADER,
  putOp,
  rangeOp,
  type RoutineReply,
  type RoutineStep,
  txn,
  type RoutineTransition,
} from "./routine.ts";
import { beginWait, waitDeletes, type WaitState } from "./wait-deletes.ts";

/** Uniquely identifies one leadership. */
export interface Leadership {
  readonly key: Bytes;
  /** The create revision of the key. */
  readonly revision: number;
  readonly lease: LeaseId;
}

export const candidateKey = (name: Bytes, lease: LeaseId): Bytes => lockKey(lockPrefix(name), lease);

// ── campaign ──

export interface CampaignState {
  readonly prefix: Bytes;
  readonly value: Bytes;
  readonly lease: LeaseId;
  readonly at: "enter" | "proclaim" | "wait" | "resign";
  /** Null until the first txn returns. */
  readonly leadership: Leadership | null;
  /** The header of the first txn, which may predate later responses. */
  readonly header: ResponseHeader | null;
  readonly wait: WaitState | null;
  readonly error: EtcdError | null;
}

export interface Elected {
  readonly leadership: Leadership;
  readonly header: ResponseHeader | null;
}

type CampaignTransition = RoutineTransition<CampaignState, Elected>;

export function campaignTxn(name: Bytes, lease: LeaseId, value: Bytes): TxnRequest {
  const key = candidateKey(name, lease);
  return txn([createdAt(key, 0)], [putOp({ key, value, lease })], [rangeOp({ key })]);
}

export function beginCampaign(name: Bytes, lease: LeaseId, value: Bytes): CampaignTransition {
  const prefix = lockPrefix(name);
  return {
    state: { prefix, value, lease, at: "enter", leadership: null, header: null, wait: null, error: null },
    step: call("KV/Txn", campaignTxn(name, lease, value)),
  };
}

export function campaign(state: CampaignState, reply: RoutineReply): CampaignTransition {
  switch (state.at) {
    case "enter":
      return onCampaignTxnReply(state, reply);
    case "proclaim": {
      if (reply.type === "error") return resignAfter(state, reply.error);
      assert(reply.type === "answer", "a call is answered");
      const { succeeded } = answerOf("KV/Txn", reply);
      return succeeded ? queue(state) : resignAfter(state, ELECTION_NOT_LEADER);
    }
    case "wait": {
      assert(state.wait !== null && state.leadership !== null, "a waiter has its key");
      const { state: wait, step } = waitDeletes(state.wait, reply);
      const next: CampaignState = { ...state, wait };
      if (step.type !== "done") return { state: next, step };
      const { leadership, header } = state;
      return { state: next, step: { type: "done", result: { leadership, header } } };
    }
    case "resign":
      assert(state.error !== null, "there was a reason to resign");
      return { state, step: { type: "failed", error: state.error } };
    default:
      return unreachable(state.at);
  }
}

/** Models a cancelled context by deleting the candidate's key. Returns null if that is already in progress. */
export function abandonCampaign(state: CampaignState, error: EtcdError): CampaignTransition | null {
  if (state.at === "resign") return null;
  if (state.leadership === null) return { state, step: { type: "failed", error } };
  return resignAfter(state, error);
}

function onCampaignTxnReply(state: CampaignState, reply: RoutineReply): CampaignTransition {
  if (reply.type === "error") return { state, step: { type: "failed", error: reply.error } };
  assert(reply.type === "answer", "a call is answered");
  const { header, succeeded, responses } = answerOf("KV/Txn", reply);
  const own = responses[0]?.responseRange?.kvs[0];
  const revision = succeeded ? (header?.revision ?? 0) : (own?.createRevision ?? 0);
  const { lease, prefix, value } = state;
  const leadership: Leadership = { key: lockKey(prefix, lease), revision, lease };
  const next: CampaignState = { ...state, leadership, header };
  if (succeeded || own?.value === value) return queue(next);
  return { state: { ...next, at: "proclaim" }, step: call("KV/Txn", proclaimTxn(leadership, value)) };
}

function queue(state: CampaignState): CampaignTransition {
  assert(state.leadership !== null, "a candidate has its key");
  const { state: wait, step } = beginWait(state.prefix, state.leadership.revision - 1);
  return { state: { ...state, at: "wait", wait }, step: step as RoutineStep<Elected> };
}

function resignAfter(state: CampaignState, error: EtcdError): CampaignTransition {
  assert(state.leadership !== null, "a candidate has its key");
  return { state: { ...state, at: "resign", wait: null, error }, step: call("KV/Txn", resignTxn(state.leadership)) };
}

// ── a leader's calls ──

export function proclaimTxn({ key, revision, lease }: Leadership, value: Bytes): TxnRequest {
  return txn([createdAt(key, revision)], [putOp({ key, value, lease })]);
}

/** A failed comparison is not an error: another candidate already leads. */
export function resignTxn({ key, revision }: Leadership): TxnRequest {
  return txn([createdAt(key, revision)], [deleteOp({ key })]);
}

/** The error for a failed Proclaim; null if it succeeded. */
export function proclaimError(succeeded: boolean): EtcdError | null {
  return succeeded ? null : ELECTION_NOT_LEADER;
}

export function leaderRequest(name: Bytes): RangeRequest {
  return byCreate(lockPrefix(name), "first");
}

export function leaderOf({ kvs, header }: RangeResponse): Observed | EtcdError {
  const [kv] = kvs;
  return kv === undefined ? ELECTION_NO_LEADER : { header, kv };
}

// ── observe ──

/** A new leader, or a new value proclaimed by the current one. */
export interface Observed {
  readonly header: ResponseHeader | null;
  readonly kv: KeyValue;
}

export interface ObserveState {
  readonly prefix: Bytes;
  /** `get` reads the leader, `first` watches the prefix for a candidate, and `follow` watches the leader's key. */
  readonly at: "get" | "first" | "follow";
  /** The leader key being watched. */
  readonly key: Bytes | null;
}

/** Observe never finishes: each transition carries the leaders to report. */
export interface ObserveTransition extends RoutineTransition<ObserveState, never> {
  readonly observed: readonly Observed[];
}

export function beginObserve(name: Bytes): ObserveTransition {
  return askLeader({ prefix: lockPrefix(name), at: "get", key: null }, []);
}

export function observe(state: ObserveState, reply: RoutineReply): ObserveTransition {
  switch (reply.type) {
    case "error":
    case "watch-ended":
      return { state, step: { type: "failed", error: reply.error }, observed: [] };
    case "answer": {
      const answer = answerOf("KV/Range", reply);
      const [kv] = answer.kvs;
      if (kv !== undefined) return follow(state, { header: answer.header, kv });
      const { prefix } = state;
      const { rangeEnd } = byCreate(prefix, "first");
      return {
        state: { prefix, at: "first", key: null },
        step: { type: "watch", key: prefix, rangeEnd, startRevision: answer.header?.revision ?? 0 },
        observed: [],
      };
    }
    case "events": {
      if (state.at === "first") {
        const kv = reply.events.find(({ type }) => type === "PUT")?.kv ?? null;
        if (kv === null) return { state, step: { type: "watch-on" }, observed: [] };
        return follow(state, { header: withRevision(reply.header, kv.modRevision), kv });
      }
      const observed: Observed[] = [];
      for (const { type, kv } of reply.events) {
        if (type === "DELETE") return askLeader({ ...state, at: "get", key: null }, observed);
        if (kv !== null) observed.push({ header: withRevision(reply.header, kv.modRevision), kv });
      }
      return { state, step: { type: "watch-on" }, observed };
    }
    default:
      return unreachable(reply);
  }
}

function askLeader(state: ObserveState, observed: readonly Observed[]): ObserveTransition {
  return { state, step: call("KV/Range", byCreate(state.prefix, "first")), observed };
}

function follow({ prefix }: ObserveState, seen: Observed): ObserveTransition {
  const { key } = seen.kv;
  return {
    state: { prefix, at: "follow", key },
    step: { type: "watch", key, rangeEnd: "", startRevision: (seen.header?.revision ?? 0) + 1 },
    observed: [seen],
  };
}

function withRevision(header: ResponseHeader | null, revision: number): ResponseHeader | null {
  return header === null ? null : { ...header, revision };
}
