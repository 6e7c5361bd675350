/**
 * The transaction lock with retries. The client that creates the key holds the lock; the others retry after a delay.
 */
import { SECOND } from "../../../base/units.ts";
import { engineRules, predates } from "../../../bus/engine-rules.ts";
import { type LeaseId, NO_LEASE } from "../../../systems/etcd/core/api/ids.ts";
import { Compare, PutRequest, RangeRequest, RequestOp } from "../../../systems/etcd/core/api/messages.ts";
import type { RequestOf, ResponseOf } from "../../../systems/etcd/core/api/methods.ts";
import { create } from "../../../systems/etcd/core/api/proto.ts";
import { type EtcdRequest, isLeaseGone } from "../../../systems/etcd/driver.ts";
import { type ActionResult, NEW_LOCALS, type Program, type ProgramStep, type StepTransition } from "../../program.ts";
import { beatSleep, callAction, grantAction, renewAction, revisionOf, revokeAction } from "../../steps/etcd.ts";
import { believing, NO_WORK, type WorkLocals, workSteps } from "../../steps/work.ts";

const RULES = engineRules({
  /** A client whose lease may have run out before the response arrived has lost the lock. */
  checksDeadlineOnGrant: 10,
});

interface Txn extends WorkLocals {
  readonly lease: LeaseId;
  readonly renewed: number;
  readonly beats: number;
  /** When the library closes its keep-alive channel: one TTL after the last answered renewal was sent. */
  readonly channelUntil: number;
  readonly readAt: number;
  readonly holder: string | null;
  readonly watch: number;
}

type TxnStep = ProgramStep<Txn, EtcdRequest>;

function createOnce(key: string, value: string, lease: LeaseId): RequestOf<"KV/Txn"> {
  return {
    compare: [create(Compare, { target: "CREATE", result: "EQUAL", key, createRevision: 0 })],
    success: [create(RequestOp, { requestPut: create(PutRequest, { key, value, lease }) })],
    failure: [create(RequestOp, { requestRange: create(RangeRequest, { key }) })],
  };
}

export const TRY: TxnStep = {
  act: ({ params, lease }, { self }) => callAction("KV/Txn", createOnce(params.lock, self, lease)),
  then: (l, got, here) => {
    // Start again with a new lease.
    if (isLeaseGone(got)) return { to: "begin", set: { believes: false }, stop: ["heartbeat"] };
    if (got.type !== "answer") return { to: "txn" };
    const { succeeded, responses, header } = got.body as ResponseOf<"KV/Txn">;
    const found = responses[0]?.responseRange?.kvs[0];
    const revision = revisionOf(header);
    const isMine = succeeded || found?.lease === l.lease;
    // A response can be so late that the lease has expired meanwhile.
    if (isMine && here.mono >= (l.deadline ?? Infinity) && !predates(RULES.checksDeadlineOnGrant, here))
      return { to: "lost" };
    if (succeeded) return { to: "work", set: { holder: here.self, ...believing(here, l.params, String(revision)) } };
    // The key has this client's lease, so an earlier attempt succeeded and its response was lost.
    if (found?.lease === l.lease) return { to: "work", set: believing(here, l.params, String(found.createRevision)) };
    return { to: "pause", set: { holder: found?.value ?? null, readAt: revision, state: "waiting" } };
  },
};

/** The TTL in a keep-alive response, in seconds, or null if there was no response. */
export function ttlIn(got: ActionResult): number | null {
  return got.type === "answer" ? (got.body as ResponseOf<"Lease/LeaseKeepAlive">).ttl : null;
}

export function afterRenewal(l: Txn, got: ActionResult): StepTransition<Txn> {
  const ttl = ttlIn(got);
  if (ttl === null) return { to: "beat-sleep" };
  // Without `ownDeadline`, the program only logs that the lease is gone, and the work continues.
  if (ttl <= 0) return l.params.ownDeadline ? { to: null, interrupt: { main: "lost" } } : { to: null };
  const channelUntil = l.beats + ttl * SECOND;
  return { to: "beat-sleep", set: { channelUntil, deadline: l.params.ownDeadline ? channelUntil : null } };
}

export const RETRY: Program<Txn, EtcdRequest> = {
  id: "etcd-txn-retry",
  threads: { main: "begin", heartbeat: "beat" },
  gaveUp: "lost",
  begin: (params, { mono }) => ({
    ...NEW_LOCALS,
    ...NO_WORK,
    params,
    lease: NO_LEASE,
    renewed: mono,
    beats: mono,
    channelUntil: mono + params.ttl,
    readAt: 0,
    holder: null,
    watch: 0,
  }),
  variables: (l) => ({ lease: l.lease === NO_LEASE ? null : l.lease, holder: l.holder, token: l.token }),
  steps: {
    begin: {
      act: () => ({ do: "decide" }),
      then: (_l, _got, { mono }) => ({ to: "grant", set: { state: "acquiring", renewed: mono, beats: mono } }),
    },
    grant: {
      act: ({ params }) => grantAction(params),
      then: (l, got) => {
        if (got.type !== "answer") return { to: "grant" };
        const { id } = got.body as ResponseOf<"Lease/LeaseGrant">;
        const deadline = l.params.ownDeadline ? l.renewed + l.params.ttl : null;
        return {
          to: "txn",
          set: { lease: id, identity: id, deadline },
          start: l.params.beatFirst === null ? [] : ["heartbeat"],
        };
      },
    },
    txn: TRY,
    pause: {
      act: ({ params }, { mono }) => ({ do: "sleep", until: mono + params.retry }),
      then: () => ({ to: "txn" }),
    },
    ...workSteps<Txn, EtcdRequest>({ done: "stop-heartbeat", lost: "lost" }),
    lost: {
      act: ({ watch }) => ({ do: "unwatch", watch }),
      then: () => ({
        to: "revoke",
        set: { believes: false, watches: null, state: "gave-up" },
        stop: ["heartbeat"],
      }),
    },
    "stop-heartbeat": {
      act: () => ({ do: "decide" }),
      then: () => ({ to: "revoke", set: { state: "releasing" }, stop: ["heartbeat"] }),
    },
    revoke: {
      act: ({ lease }) => revokeAction(lease),
      then: ({ state }) => ({
        to: null,
        set: {
          state: state === "gave-up" ? state : "done",
          believes: false,
          identity: null,
          token: null,
          deadline: null,
        },
        stop: ["heartbeat"],
      }),
    },
    beat: { act: ({ lease }) => renewAction(lease), then: afterRenewal },
    "beat-sleep": beatSleep(),
  },
};
