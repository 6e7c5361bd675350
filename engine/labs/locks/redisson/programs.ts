/** The client programs for Redisson's locks: one application thread that locks, works and unlocks. */
import { anyProgram, type AnyProgram } from "../../program.ts";
import { workSteps } from "../../steps/work.ts";
import { RedissonDriver, type RedissonRequest } from "./library/driver.ts";
import { watchdogPeriod } from "./library/settings.ts";
import { type Locker, newLocker, numbersIn, scriptAction, type Steps } from "./locals.ts";
import { type RedissonLockKind, lockingSteps } from "./locking.ts";
import { FAIR, FENCED, leaveQueue, PLAIN, renew } from "./scripts.ts";
import { unlockingSteps } from "./unlocking.ts";

/** The watchdog continues after an error and ends when the lock is gone. It reports neither to the working thread. */
const WATCHDOG: Steps = {
  "beat-sleep": {
    act: ({ params }, { mono }) => ({ do: "sleep", until: mono + watchdogPeriod(params.ttl) }),
    then: () => ({ to: "beat" }),
  },
  beat: {
    act: scriptAction(renew, true),
    then: ({ watched }, got) =>
      got.type === "answer" && numbersIn(got.body)[0] === 0
        ? { to: watched > 1 ? "beat-sleep" : null, set: { watched: watched - 1 } }
        : { to: "beat-sleep" },
  },
};

function programOf(variant: string, differs: Partial<RedissonLockKind>, further: Steps = {}): AnyProgram {
  const kind: RedissonLockKind = {
    scripts: PLAIN,
    hasWatchdog: true,
    undoes: true,
    timedOut: "unsubscribe",
    ...differs,
  };
  return anyProgram<Locker, RedissonRequest>({
    id: `redisson-${variant}`,
    driver: ({ servers }, env) => new RedissonDriver(servers, env),
    threads: { main: "acquire", ...(kind.hasWatchdog && { watchdog: "beat-sleep" }) },
    begin: newLocker,
    variables: ({ identity, entries, token, exception }) => ({
      field: identity,
      holdCount: String(entries),
      token,
      exception,
    }),
    steps: {
      ...lockingSteps(kind),
      ...workSteps<Locker, RedissonRequest>({ done: "release", lost: "release" }),
      ...unlockingSteps(kind.scripts),
      ...(kind.hasWatchdog && WATCHDOG),
      ...further,
    },
  });
}

export const PROGRAMS = [
  programOf("watchdog", {}),
  programOf("lease-time", { hasWatchdog: false }),
  programOf(
    "fair",
    { scripts: FAIR, timedOut: "leave" },
    { leave: { act: scriptAction(leaveQueue, true), then: () => ({ to: "unsubscribe" }) } },
  ),
  programOf("fenced", { scripts: FENCED, undoes: false }),
];
