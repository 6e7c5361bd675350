/**
 * The old Redis lock pattern. The value is the expiry time on the owner's clock, and a client that finds it past takes
 * over with GETSET. The lock is released with a plain DEL, whoever holds it by then.
 */
import { MS } from "../../../base/units.ts";
import { isTimestampExpired, wonTakeover } from "../../../systems/redis/core/recipes.ts";
import { type RedisRequest, valueOf } from "../../../systems/redis/driver.ts";
import { type StepContext, NEW_LOCALS, type Program, type ProgramStep, type StepTransition } from "../../program.ts";
import { believing, NO_WORK, type WorkLocals, workSteps } from "../../steps/work.ts";

export interface Timestamp extends WorkLocals {
  readonly startedAt: number;
  /** The value that the client wrote or is about to write. */
  readonly ownLockValue: string | null;
  readonly shown: string | null;
  readonly tried: number;
}

export const wallMs = ({ wall }: StepContext): number => Math.floor(wall / MS);

function withNewExpiry({ params }: Timestamp, here: StepContext): Partial<Timestamp> {
  const ownLockValue = String(wallMs(here) + params.ttl / MS);
  return { ownLockValue, identity: ownLockValue, tried: here.mono };
}

function startWork({ params, tried }: Timestamp, here: StepContext): StepTransition<Timestamp> {
  const deadline = params.ownDeadline ? tried + params.ttl : null;
  return { to: "expire", set: { ...believing(here, params, null), deadline } };
}

/**
 * Reads the lock's expiry time.
 * @param ifGone the transition if the key no longer exists
 */
export function getStep(ifGone: StepTransition<Timestamp>): ProgramStep<Timestamp, RedisRequest> {
  return {
    act: (l) => ({ do: "call", request: { args: ["GET", l.params.lock] } }),
    then: (l, got, here) => {
      if (got.type !== "answer") return { to: "pause" };
      const shown = valueOf(got.body);
      if (shown === null) return ifGone;
      const text = String(shown);
      if (!isTimestampExpired(text, wallMs(here))) return { to: "pause", set: { shown: text } };
      return { to: "getset", set: { shown: text, ...withNewExpiry(l, here) } };
    },
  };
}

export const DONE: StepTransition<Timestamp> = {
  to: null,
  set: { state: "done", believes: false, identity: null, deadline: null },
};

export const PUBLISHED: Program<Timestamp, RedisRequest> = {
  id: "redis-timestamp-published",
  threads: { main: "stamp" },
  begin: (params, { mono }) => ({
    ...NEW_LOCALS,
    ...NO_WORK,
    state: "acquiring",
    params,
    startedAt: mono,
    ownLockValue: null,
    shown: null,
    tried: mono,
  }),
  variables: (l) => ({ mine: l.ownLockValue, shown: l.shown }),
  steps: {
    stamp: {
      act: () => ({ do: "decide" }),
      then: (l, _got, here) => ({ to: "setnx", set: withNewExpiry(l, here) }),
    },
    setnx: {
      act: ({ params, ownLockValue }) => ({
        do: "call",
        request: { args: ["SETNX", params.lock, ownLockValue ?? ""] },
      }),
      then: (l, got, here) => {
        if (got.type !== "answer") return { to: "pause" };
        return valueOf(got.body) === 1 ? startWork(l, here) : { to: "get", set: { state: "waiting" } };
      },
    },
    // The published code expects a number, and fails to parse nil.
    get: getStep({ to: "get-nil", set: { shown: null } }),
    "get-nil": { act: () => ({ do: "decide" }), then: () => ({ to: "pause" }) },
    getset: {
      act: ({ params, ownLockValue }) => ({
        do: "call",
        request: { args: ["GETSET", params.lock, ownLockValue ?? ""] },
      }),
      then: (l, got, here) => {
        if (got.type !== "answer") return { to: "pause" };
        const replyValue = valueOf(got.body);
        return wonTakeover(l.shown ?? "", replyValue === null ? null : String(replyValue))
          ? startWork(l, here)
          : { to: "pause" };
      },
    },
    pause: {
      act: ({ params, startedAt }, { mono }) => {
        const giveUpAt = params.limit === null ? Number.POSITIVE_INFINITY : startedAt + params.limit;
        return { do: "sleep", until: Math.min(mono + params.retry, giveUpAt) };
      },
      then: (l, _got, { mono }) =>
        l.params.limit !== null && mono >= l.startedAt + l.params.limit
          ? { to: null, set: { state: "gave-up", identity: null } }
          : { to: "stamp" },
    },
    expire: {
      act: ({ params }) => ({ do: "call", request: { args: ["PEXPIRE", params.lock, String(params.ttl / MS)] } }),
      then: () => ({ to: "work" }),
    },
    ...workSteps<Timestamp, RedisRequest>({ done: "release", lost: "release" }),
    release: { act: ({ params }) => ({ do: "call", request: { args: ["DEL", params.lock] } }), then: () => DONE },
  },
};
