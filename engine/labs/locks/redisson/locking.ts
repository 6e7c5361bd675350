/**
 * Redisson's lock() and tryLock(): try, subscribe, try again, and sleep until a message arrives or the lock expires.
 */
import { present } from "../../../base/assert.ts";
import { type Micros, MS } from "../../../base/units.ts";
import { type StepContext, hexId, type Label, type StepTransition } from "../../program.ts";
import { believing } from "../../steps/work.ts";
import { NOT_SYNCED, RETRY_ATTEMPTS, RETRY_DELAY } from "./library/settings.ts";
import { scriptArgsOf, type Locker, numbersIn, scriptAction, settingsOf, type Steps } from "./locals.ts";
import type { LockScripts } from "./scripts.ts";

/** The differences between Redisson's lock types. */
export interface RedissonLockKind {
  readonly scripts: LockScripts;
  readonly hasWatchdog: boolean;
  /** Whether a lock that reached no replica is released and retried. */
  readonly undoes: boolean;
  /** The step to which tryLock jumps when it times out. */
  readonly timedOut: Label;
}

const timeLeft = ({ givesUpAt }: Locker, { wall }: StepContext): Micros =>
  (givesUpAt ?? Number.POSITIVE_INFINITY) - wall;
const throwTransition = (exception: string): StepTransition<Locker> => ({
  to: "unsubscribe",
  set: { exception, retries: 0 },
});

export function lockingSteps(kind: RedissonLockKind): Steps {
  const inTime = (l: Locker, here: StepContext, to: Label): Label => (timeLeft(l, here) > 0 ? to : kind.timedOut);
  return {
    acquire: {
      act: scriptAction(kind.scripts.acquire),
      then: (l, got, here) => {
        if (got.type === "error")
          return got.error === NOT_SYNCED && kind.undoes ? { to: "undo" } : throwTransition(got.error);
        const [left, token] = got.type === "answer" ? numbersIn(got.body) : [];
        if (left === undefined || (token !== undefined && left === -1)) return afterAcquire(l, kind, token);
        return {
          to: inTime(l, here, l.subscription === null ? "subscribe" : "wait"),
          set: { state: "waiting", left, retries: 0 },
        };
      },
    },
    subscribe: {
      act: (l, here) => ({ do: "call", request: { channel: kind.scripts.channel(scriptArgsOf(l, here)) } }),
      then: (l, got, here) => {
        if (got.type === "answer")
          return { to: inTime(l, here, "acquire"), set: { subscription: (got.body as { watch: number }).watch } };
        return got.type === "error" && l.givesUpAt === null ? throwTransition(got.error) : { to: kind.timedOut };
      },
    },
    wait: {
      act: (l, here) => {
        const span = Math.min(l.left < 0 ? Number.POSITIVE_INFINITY : l.left * MS, timeLeft(l, here));
        return {
          do: "await",
          watch: present(l.subscription, "a subscription"),
          until: Number.isFinite(span) ? here.mono + span : null,
        };
      },
      then: (l, _got, here) => ({ to: inTime(l, here, "acquire") }),
    },
    unsubscribe: {
      act: ({ subscription }) => (subscription === null ? { do: "decide" } : { do: "unwatch", watch: subscription }),
      then: (l, _got, here) => afterLockReturns(l, here),
    },
    reenter: {
      act: () => ({ do: "decide" }),
      then: () => ({ to: "acquire", set: { subscription: null, givesUpAt: null } }),
    },
    ...(kind.undoes && undoSteps(kind.scripts)),
  };
}

function afterAcquire(l: Locker, { hasWatchdog }: RedissonLockKind, token: number | undefined): StepTransition<Locker> {
  const entries = l.entries + 1;
  const unlocks = settingsOf(l).reentry === "forgotten" ? 1 : entries;
  return {
    to: "unsubscribe",
    set: { entries, unlocks, watched: l.watched + 1, retries: 0, token: token?.toString() ?? null },
    start: hasWatchdog && l.watched === 0 ? ["watchdog"] : [],
  };
}

/** The transition after lock() returns to the application. */
function afterLockReturns(l: Locker, here: StepContext): StepTransition<Locker> {
  if (l.entries === 0) return { to: null, set: { state: "gave-up" } };
  if (l.exception !== null) return { to: "release" };
  if (l.entries === 1 && settingsOf(l).reentry !== "none") return { to: "reenter" };
  return { to: "work", set: believing(here, l.params, l.token) };
}

function undoSteps({ release }: LockScripts): Steps {
  return {
    undo: {
      act: scriptAction(release),
      then: ({ retries }, _got, here) => {
        const turn =
          retries < RETRY_ATTEMPTS ? { to: "back-off", set: { retries: retries + 1 } } : throwTransition(NOT_SYNCED);
        return { ...turn, set: { ...turn.set, request: hexId(here) } };
      },
    },
    "back-off": {
      act: (_l, { mono }) => ({ do: "sleep", until: mono + RETRY_DELAY }),
      then: () => ({ to: "acquire" }),
    },
  };
}
