/** Redisson's unlock(). This is the only point at which a holder learns that it had lost the lock. */
import { type ActionResult, type StepContext, hexId, type StepTransition } from "../../program.ts";
import { NOT_OWNER, NOT_SYNCED, RETRY_ATTEMPTS, RETRY_DELAY } from "./library/settings.ts";
import { scriptArgsOf, type Locker, numbersIn, scriptAction, type Steps } from "./locals.ts";
import type { LockScripts } from "./scripts.ts";

export function unlockingSteps({ release }: LockScripts): Steps {
  return {
    release: {
      act: scriptAction(release),
      // The watchdog's count is decremented whatever the result.
      then: (l, got, here) => {
        const { to, set } = afterRelease(l, got, here);
        return { to, set: { ...set, watched: Math.max(0, l.watched - 1) }, stop: l.watched > 1 ? [] : ["watchdog"] };
      },
    },
    "release-again": {
      act: (_l, { mono }) => ({ do: "sleep", until: mono + RETRY_DELAY }),
      then: () => ({ to: "release" }),
    },
    tidy: {
      act: (l, here) => ({
        do: "call",
        request: { args: ["DEL", scriptArgsOf(l, here).latch], repeats: true },
        detached: true,
      }),
      then: (l, _got, here) => afterUnlockReturns(l, here, l.exception),
    },
  };
}

function afterRelease(l: Locker, got: ActionResult, here: StepContext): StepTransition<Locker> {
  if (got.type !== "error")
    return {
      to: "tidy",
      set: got.type === "answer" && numbersIn(got.body).length === 0 ? { exception: NOT_OWNER } : {},
    };
  if (got.error === NOT_SYNCED && l.retries < RETRY_ATTEMPTS)
    return { to: "release-again", set: { retries: l.retries + 1 } };
  return afterUnlockReturns(l, here, got.error);
}

function afterUnlockReturns(
  { entries, unlocks, held }: Locker,
  here: StepContext,
  exception: string | null,
): StepTransition<Locker> {
  const set = { entries: entries - 1, unlocks: unlocks - 1, retries: 0, request: hexId(here), exception };
  return unlocks > 1 ? { to: "release", set } : { to: null, set: { ...set, state: held > 0 ? "done" : "gave-up" } };
}
