/**
 * The standard Redis lock: SET NX PX with a random token, renewed and released only while the key still has that token.
 * With `replicas`, the lock counts as acquired only once that many replicas have the write (WAIT).
 */
import { MS } from "../../../base/units.ts";
import { acquireCommand, releaseCommand, renewCommand, wasRenewed } from "../../../systems/redis/core/recipes.ts";
import { type RedisRequest, valueOf } from "../../../systems/redis/driver.ts";
import {
  type StepContext,
  hexId,
  NEW_LOCALS,
  type Program,
  type ProgramStep,
  type StepTransition,
} from "../../program.ts";
import { believing, NO_WORK, type WorkLocals, workSteps } from "../../steps/work.ts";

interface Token extends WorkLocals {
  readonly ownLockValue: string;
  readonly sentAt: number;
  readonly beats: number;
  readonly number: string | null;
  /** The result of the release: 0 if the lock was no longer this client's. */
  readonly released: string | null;
}

/** The same WAIT timeout as Redisson's. The call times out after twice as long. */
const WAIT_MS = 1_000;

function startWork({ params, sentAt }: Token, here: StepContext, number: string | null): StepTransition<Token> {
  return {
    to: "work",
    set: { ...believing(here, params, number), deadline: params.ownDeadline ? sentAt + params.ttl : null },
    start: params.beatFirst === null ? [] : ["heartbeat"],
  };
}

/**
 * One attempt to acquire, with a command that returns nil if the lock is taken.
 * @param numberIn extracts the fencing token from any other reply
 */
export function acquireStep(
  command: (l: Token) => readonly string[],
  numberIn: (answer: string | number) => string | null,
): ProgramStep<Token, RedisRequest> {
  return {
    act: (l) => ({ do: "call", request: { args: command(l) } }),
    then: (l, got, here) => {
      if (got.type !== "answer") return { to: "pause" };
      const replyValue = valueOf(got.body);
      if (replyValue === null) return { to: "pause", set: { state: "waiting" } };
      const number = numberIn(replyValue);
      const set = { beats: here.mono, number };
      if (l.params.replicas > 0) return { to: "wait", set };
      const next = startWork(l, here, number);
      return { ...next, set: { ...set, ...next.set } };
    },
  };
}

export const PUBLISHED: Program<Token, RedisRequest> = {
  id: "redis-token-published",
  threads: { main: "begin", heartbeat: "beat-sleep" },
  gaveUp: "lost",
  begin: (params, { mono }) => ({
    ...NEW_LOCALS,
    ...NO_WORK,
    params,
    ownLockValue: "",
    sentAt: mono,
    beats: mono,
    number: null,
    released: null,
  }),
  variables: (l) => ({ token: l.ownLockValue === "" ? null : l.ownLockValue, number: l.number, released: l.released }),
  steps: {
    begin: {
      act: () => ({ do: "decide" }),
      then: (_l, _got, here) => {
        const ownLockValue = hexId(here);
        return { to: "acquire", set: { ownLockValue, identity: ownLockValue, state: "acquiring", sentAt: here.mono } };
      },
    },
    acquire: acquireStep(
      ({ params, ownLockValue }) => acquireCommand(params.lock, ownLockValue, params.ttl / MS),
      () => null,
    ),
    wait: {
      act: ({ params }) => ({
        do: "call",
        request: { args: ["WAIT", String(params.replicas), String(WAIT_MS)] },
        timeout: 2 * WAIT_MS * MS,
      }),
      then: (l, got, here) =>
        got.type === "answer" && Number(valueOf(got.body)) >= l.params.replicas
          ? startWork(l, here, l.number)
          : { to: "release", set: { state: "gave-up" } },
    },
    pause: {
      act: ({ params }, { mono }) => ({ do: "sleep", until: mono + params.retry }),
      then: (_l, _got, { mono }) => ({ to: "acquire", set: { sentAt: mono } }),
    },
    ...workSteps<Token, RedisRequest>({ done: "release", lost: "lost" }),
    lost: {
      act: () => ({ do: "decide" }),
      then: () => ({ to: "release", set: { believes: false, state: "gave-up" } }),
    },
    release: {
      act: ({ params, ownLockValue }, { release }) => ({
        do: "call",
        request: { args: releaseCommand(params.lock, ownLockValue, release) },
      }),
      then: ({ state }, got) => ({
        to: null,
        set: {
          released: got.type === "answer" ? String(valueOf(got.body)) : null,
          state: state === "gave-up" ? state : "done",
          believes: false,
          identity: null,
          token: null,
          deadline: null,
        },
        stop: ["heartbeat"],
      }),
    },
    beat: {
      act: ({ params, ownLockValue }, { release }) => ({
        do: "call",
        request: { args: renewCommand(params.lock, ownLockValue, params.ttl / MS, release) },
      }),
      then: (l, got) => {
        if (got.type !== "answer") return { to: "beat-sleep" };
        if (!wasRenewed(valueOf(got.body))) return { to: null, set: { believes: false }, interrupt: { main: "lost" } };
        return { to: "beat-sleep", set: { deadline: l.params.ownDeadline ? l.beats + l.params.ttl : null } };
      },
    },
    "beat-sleep": {
      act: (l) => ({ do: "sleep", until: l.beats + l.params.beatEvery }),
      then: (_l, _got, { mono }) => ({ to: "beat", set: { beats: mono } }),
    },
  },
};
