/** The Redlock client. It must acquire the token lock on a majority of independent servers within the lock's TTL. */
import { MS } from "../../../base/units.ts";
import { acquireCommand, judgeRedlock, releaseCommand } from "../../../systems/redis/core/recipes.ts";
import { type RedisRequest, valueOf } from "../../../systems/redis/driver.ts";
import {
  type StepAction,
  anyProgram,
  type StepContext,
  hexId,
  type LockParams,
  NEW_LOCALS,
  type Program,
} from "../../program.ts";
import { believing, NO_WORK, type WorkLocals, workSteps } from "../../steps/work.ts";

interface Redlock extends WorkLocals {
  readonly ownLockValue: string;
  readonly startedAt: number;
  readonly granted: number;
}

/** A server that does not answer must not use up the lock's time. */
const SERVER_TIMEOUT = 50 * MS;

/** Sends a command to all servers in parallel. */
function callAllServers({ servers }: LockParams, args: readonly string[]): StepAction<RedisRequest> {
  const requests = Array.from({ length: servers }, (_, server) => ({ args, server }));
  return { do: "call-all", requests, timeout: SERVER_TIMEOUT };
}

function releaseAction({ params, ownLockValue }: Redlock, { release }: StepContext): StepAction<RedisRequest> {
  return callAllServers(params, releaseCommand(params.lock, ownLockValue, release));
}

const program: Program<Redlock, RedisRequest> = {
  id: "redlock-published",
  threads: { main: "begin" },
  gaveUp: "give-back",
  begin: (params, { mono }) => ({ ...NEW_LOCALS, ...NO_WORK, params, ownLockValue: "", startedAt: mono, granted: 0 }),
  variables: (l) => ({
    token: l.ownLockValue === "" ? null : l.ownLockValue,
    granted: `${l.granted}/${l.params.servers}`,
  }),
  steps: {
    begin: {
      act: () => ({ do: "decide" }),
      then: (_l, _got, here) => {
        const ownLockValue = hexId(here);
        return {
          to: "ask",
          set: { ownLockValue, identity: ownLockValue, state: "acquiring", startedAt: here.mono, granted: 0 },
        };
      },
    },
    ask: {
      act: ({ params, ownLockValue }) =>
        callAllServers(params, acquireCommand(params.lock, ownLockValue, params.ttl / MS)),
      then: (_l, got) => {
        const bodies = got.type === "answers" ? got.bodies : [];
        return { to: "judge", set: { granted: bodies.filter((body) => valueOf(body) !== null).length } };
      },
    },
    // Follows Redis's documentation and redsync. node-redlock's acquire() counts the votes but does not check that time
    // is left.
    judge: {
      act: () => ({ do: "decide" }),
      then: (l, _got, here) => {
        const { params, startedAt, granted } = l;
        const verdict = judgeRedlock(params.servers, granted, params.ttl / MS, (here.mono - startedAt) / MS);
        if (verdict.type === "failed") return { to: "undo", set: { state: "waiting" } };
        const deadline = params.ownDeadline ? here.mono + verdict.validMs * MS : null;
        return { to: "work", set: { ...believing(here, params, null), deadline } };
      },
    },
    undo: { act: releaseAction, then: () => ({ to: "pause" }) },
    // For 200 ms that is node-redlock's 200 ± 100.
    pause: {
      act: ({ params }, { mono, rng }) => ({
        do: "sleep",
        until: mono + Math.floor(params.retry / 2) + rng.between(0, params.retry),
      }),
      then: () => ({ to: "begin" }),
    },
    ...workSteps<Redlock, RedisRequest>({ done: "give-back", lost: "give-back" }),
    "give-back": {
      act: () => ({ do: "decide" }),
      then: ({ state }) => ({
        to: "release",
        set: { state: state === "gave-up" ? state : "releasing", believes: false, deadline: null },
      }),
    },
    release: {
      act: releaseAction,
      then: ({ state }) => ({ to: null, set: { state: state === "gave-up" ? state : "done", identity: null } }),
    },
  },
};

export const PROGRAMS = [anyProgram(program)];
