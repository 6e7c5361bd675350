/** The locals and steps shared by the published and fixed variants of the fair lock. */
import { type Bytes, prefixEnd } from "../../../systems/etcd/core/api/bytes.ts";
import { type LeaseId, NO_LEASE } from "../../../systems/etcd/core/api/ids.ts";
import type { ResponseOf } from "../../../systems/etcd/core/api/methods.ts";
import type { EtcdRequest } from "../../../systems/etcd/driver.ts";
import {
  type StepAction,
  type ActionResult,
  type StepContext,
  hexId,
  NEW_LOCALS,
  type Program,
  type ProgramStep,
  type StepTransition,
} from "../../program.ts";
import { callAction, revisionOf } from "../../steps/etcd.ts";
import { NO_WORK, type WorkLocals, workSteps } from "../../steps/work.ts";

export interface FairLocals extends WorkLocals {
  readonly key: Bytes;
  readonly lease: LeaseId;
  /** The send time of the last grant or renewal that was answered. */
  readonly renewed: number;
  readonly beats: number;
  readonly startedAt: number;
  /** The revision of the client's own key. */
  readonly revision: number;
  readonly readAt: number;
  readonly before: Bytes | null;
  readonly watch: number | null;
  readonly wokenBy: string | null;
  /** The response to the last renewal. Null if the program ignores responses. */
  readonly renewal: string | null;
  /** The results of the guarded writes. */
  readonly guard: string | null;
}

export type FairStep = ProgramStep<FairLocals, EtcdRequest>;

export const COMMON: Program<FairLocals, EtcdRequest> = {
  id: "etcd-fair",
  threads: { main: "begin", heartbeat: "beat-first" },
  gaveUp: "unwatch-lost",
  begin: (params, { mono }) => ({
    ...NEW_LOCALS,
    ...NO_WORK,
    params,
    key: "",
    lease: NO_LEASE,
    renewed: mono,
    beats: 0,
    startedAt: mono,
    revision: 0,
    readAt: 0,
    before: null,
    watch: null,
    wokenBy: null,
    renewal: null,
    guard: null,
  }),
  variables: (l) => ({
    lease: l.lease === NO_LEASE ? null : l.lease,
    key: l.identity,
    revision: l.revision === 0 ? null : String(l.revision),
    watches: l.watches,
    woken: l.wokenBy,
    renewal: l.renewal,
  }),
  steps: {
    begin: {
      act: () => ({ do: "decide" }),
      then: (l, _got, here) => ({
        to: "grant",
        set: withNewKey(l, here),
      }),
    },
    ...workSteps<FairLocals, EtcdRequest>({ done: "stop-heartbeat", lost: "lost" }),
    "stop-heartbeat": {
      act: () => ({ do: "decide" }),
      then: () => ({ to: "give-back", set: { state: "releasing" }, stop: ["heartbeat"] }),
    },
    // A holder gives up, because only the application knows whether started work can be repeated. A waiter has only
    // lost its queue position, and queues again with a new lease.
    lost: {
      act: () => ({ do: "decide" }),
      then: ({ state, watch }) => ({
        to: watch === null ? "give-back" : "unwatch-lost",
        set: {
          believes: false,
          watches: null,
          state: state === "waiting" || state === "acquiring" ? "acquiring" : "gave-up",
        },
        stop: ["heartbeat"],
      }),
    },

    "beat-first": {
      act: (l) => ({ do: "sleep", until: l.startedAt + (l.params.beatFirst ?? 0) }),
      then: (_l, _got, here) => ({ to: "beat", set: { beats: here.mono } }),
    },
    "beat-sleep": {
      act: (l) => ({ do: "sleep", until: l.beats + l.params.beatEvery }),
      then: (l) => ({ to: "beat", set: { beats: l.beats + l.params.beatEvery } }),
    },
  },
};

function withNewKey({ params }: FairLocals, here: StepContext): Partial<FairLocals> {
  const key = `${params.lock}/${hexId(here)}`;
  return { state: "acquiring", renewed: here.mono, key, identity: key };
}

export function afterGrant({ params, renewed }: FairLocals, body: object): StepTransition<FairLocals> {
  const { id } = body as ResponseOf<"Lease/LeaseGrant">;
  const deadline = params.ownDeadline ? renewed + params.ttl : null;
  return { to: "put", set: { lease: id, deadline }, start: params.beatFirst === null ? [] : ["heartbeat"] };
}

export const putAction: FairStep["act"] = ({ key, lease }, { self }) =>
  callAction("KV/Put", { key, value: self, lease });

export function afterPut(body: object): StepTransition<FairLocals> {
  return { to: "read", set: { revision: revisionOf((body as ResponseOf<"KV/Put">).header) } };
}

export function listAction(prefix: Bytes, sortTarget: "CREATE" | "MOD"): StepAction<EtcdRequest> {
  return callAction("KV/Range", { key: prefix, rangeEnd: prefixEnd(prefix), sortTarget, sortOrder: "ASCEND" });
}

export function afterWatch(watches: string | null, got: ActionResult): StepTransition<FairLocals> {
  return { to: "await", set: { watch: got.type === "watching" ? got.watch : null, watches, state: "waiting" } };
}

export const awaitAction: FairStep["act"] = ({ watch }) => ({ do: "await", watch: watch ?? 0, until: null });
export const unwatchAction: FairStep["act"] = ({ watch }) => ({ do: "unwatch", watch: watch ?? 0 });

/** After the release, the program ends, or queues again if it only lost its position. */
export function afterRelease({ state, wokenBy }: FairLocals, got: ActionResult): StepTransition<FairLocals> {
  if (state === "acquiring") return { to: "begin" };
  const wasGone = got.type === "answer" && "deleted" in got.body && Number(got.body.deleted) === 0;
  const set: Partial<FairLocals> = {
    ...NEW_LOCALS,
    state: state === "gave-up" ? state : "done",
    wokenBy: wasGone ? "deleted nothing" : wokenBy,
  };
  return { to: null, set, stop: ["heartbeat"] };
}
