/**
 * etcd's mutex (client/v3/concurrency) as of 3.4. The key is named after the session's lease, its create revision is
 * the queue position, and a waiter watches the last key before its own.
 */
import { SECOND } from "../../../base/units.ts";
import { prefixEnd } from "../../../systems/etcd/core/api/bytes.ts";
import { leaseHex, type LeaseId, NO_LEASE } from "../../../systems/etcd/core/api/ids.ts";
import type { Event } from "../../../systems/etcd/core/api/messages.ts";
import type { ResponseOf } from "../../../systems/etcd/core/api/methods.ts";
import { mutexTxn } from "../../../systems/etcd/core/concurrency/mutex.ts";
import { type EtcdRequest, isLeaseGone, type WatchOver } from "../../../systems/etcd/driver.ts";
import { type StepContext, NEW_LOCALS, type Program, type ProgramStep, type StepTransition } from "../../program.ts";
import { beatSleep, callAction, grantAction, renewAction, revisionOf, revokeAction } from "../../steps/etcd.ts";
import { believing, NO_WORK, type WorkLocals, workSteps } from "../../steps/work.ts";

export interface Mutex extends WorkLocals {
  readonly lease: LeaseId;
  readonly key: string;
  readonly revision: number;
  readonly readAt: number;
  readonly before: string | null;
  readonly watch: number;
  readonly beats: number;
  readonly error: string | null;
}

export type MutexStep = ProgramStep<Mutex, EtcdRequest>;

function prefixOf({ params }: Mutex): string {
  return `${params.lock}/`;
}

export const OPEN_SESSION: MutexStep = {
  act: ({ params }) => grantAction(params),
  then: (l, got, { mono }) => {
    if (got.type !== "answer") return { to: "session" };
    const { id: lease } = got.body as ResponseOf<"Lease/LeaseGrant">;
    const key = `${prefixOf(l)}${leaseHex(lease)}`;
    return {
      to: "txn",
      set: { lease, key, identity: key, state: "acquiring", beats: mono },
      start: l.params.beatFirst === null ? [] : ["heartbeat"],
    };
  },
};

const ENTER: MutexStep = {
  act: (l) => callAction("KV/Txn", mutexTxn(prefixOf(l), l.lease)),
  then: (l, got, here) => {
    if (isLeaseGone(got)) return { to: "expired", set: { error: "requested lease not found" } };
    if (got.type !== "answer") return { to: "txn" };
    const { succeeded, responses, header } = got.body as ResponseOf<"KV/Txn">;
    const own = responses[0]?.responseRange?.kvs[0]?.createRevision;
    const revision = succeeded ? revisionOf(header) : (own ?? 0);
    const first = responses[1]?.responseRange?.kvs[0];
    if (first === undefined || first.createRevision === revision)
      return { to: "work", set: { revision, ...believing(here, l.params, String(revision)) } };
    return { to: "read-before", set: { revision, state: "waiting" } };
  },
};

/**
 * Reads the last key before the client's own.
 * @param first the transition if there is none
 */
export function readBefore(first: (l: Mutex, here: StepContext) => StepTransition<Mutex>): MutexStep {
  return {
    act: (l) => {
      const key = prefixOf(l);
      const body = {
        key,
        rangeEnd: prefixEnd(key),
        sortTarget: "CREATE",
        sortOrder: "DESCEND",
        maxCreateRevision: l.revision - 1,
        limit: 1,
      } as const;
      return callAction("KV/Range", body);
    },
    then: (l, got, here) => {
      if (got.type !== "answer") return { to: "read-before" };
      const { kvs, header } = got.body as ResponseOf<"KV/Range">;
      const before = kvs[0]?.key;
      if (before !== undefined) return { to: "watch", set: { before, readAt: revisionOf(header) } };
      return first(l, here);
    },
  };
}

export function startWork({ params, revision }: Mutex, here: StepContext): StepTransition<Mutex> {
  return { to: "work", set: believing(here, params, String(revision)) };
}

/** Leaves the queue voluntarily, because the work is done or `limit` has expired. */
export function afterLeaving({ state }: Mutex): StepTransition<Mutex> {
  return {
    to: "close",
    set: {
      state: state === "gave-up" ? state : "releasing",
      believes: false,
      identity: null,
      token: null,
      deadline: null,
    },
    stop: ["heartbeat"],
  };
}

export const GIVE_UP: MutexStep = {
  act: ({ watch }) => ({ do: "unwatch", watch }),
  then: () => ({ to: "unlock", set: { watches: null } }),
};

/** The key is named after the session, so two mutexes with one name and session share a queue entry. */
export const SESSION = {
  opened: "txn",
  closes: "close",
  shared: ({ lease, key, identity, deadline }: Mutex) => ({ lease, key, identity, deadline }),
};

export const MUTEX: Program<Mutex, EtcdRequest> = {
  id: "etcd-mutex-3.4",
  threads: { main: "session", heartbeat: "beat" },
  gaveUp: "give-up",
  session: SESSION,
  begin: (params, { mono }) => ({
    ...NEW_LOCALS,
    ...NO_WORK,
    params,
    lease: NO_LEASE,
    key: "",
    revision: 0,
    readAt: 0,
    before: null,
    watch: 0,
    beats: mono,
    error: null,
  }),
  variables: (l) => ({
    lease: l.lease === NO_LEASE ? null : leaseHex(l.lease),
    key: l.identity,
    revision: l.revision === 0 ? null : String(l.revision),
    watches: l.watches,
    error: l.error,
  }),
  steps: {
    session: OPEN_SESSION,
    txn: ENTER,
    "read-before": readBefore(startWork),
    watch: {
      act: ({ before, readAt }) => ({
        do: "watch",
        request: { type: "watch", key: before ?? "", options: { startRevision: readAt } },
      }),
      then: (l, got) => ({ to: "await", set: { watch: got.type === "watching" ? got.watch : 0, watches: l.before } }),
    },
    await: {
      act: ({ watch }) => ({ do: "await", watch, until: null }),
      then: (_l, got) => {
        if (got.type !== "event") return { to: "await" };
        const { type } = got.event as Event | WatchOver;
        return type === "PUT" ? { to: "await" } : { to: "unwatch", set: { watches: null } };
      },
    },
    unwatch: { act: ({ watch }) => ({ do: "unwatch", watch }), then: () => ({ to: "read-before" }) },
    expired: {
      act: () => ({ do: "decide" }),
      then: () => ({
        to: null,
        set: { state: "gave-up", believes: false, identity: null, token: null },
        stop: ["heartbeat"],
      }),
    },
    "give-up": GIVE_UP,
    ...workSteps<Mutex, EtcdRequest>({ done: "unlock", lost: "expired" }),
    unlock: { act: ({ key }) => callAction("KV/DeleteRange", { key }), then: afterLeaving },
    close: {
      act: ({ lease }) => revokeAction(lease),
      then: ({ state }) => ({ to: null, set: { state: state === "gave-up" ? state : "done" } }),
    },
    beat: {
      act: ({ lease }) => renewAction(lease),
      then: (l, got) => {
        if (got.type !== "answer") return { to: "beat-sleep" };
        const { ttl } = got.body as ResponseOf<"Lease/LeaseKeepAlive">;
        // The session has expired. A program with `ownDeadline` stops.
        if (ttl <= 0) return l.params.ownDeadline ? { to: null, interrupt: { main: "expired" } } : { to: null };
        return { to: "beat-sleep", set: { deadline: l.params.ownDeadline ? l.beats + ttl * SECOND : null } };
      },
    },
    "beat-sleep": beatSleep(),
  },
};
