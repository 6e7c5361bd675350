/** The locks of Redisson. `ttl` is its lockWatchdogTimeout, or the lease time that is given by hand. */
import { SECOND } from "../../../base/units.ts";
import type { Options } from "../../../systems/contract/options.ts";
import type { Lock } from "../../lock.ts";

const COMMON = {
  /** useSingleServer never waits for replicas; `unchecked` waits, and does not heed the result. */
  redissonServers: { kind: "choice", of: ["sentinel", "unchecked", "single"], usual: "sentinel" },
  reentry: { kind: "choice", of: ["none", "balanced", "forgotten"], usual: "none" },
} as const satisfies Options;

export const OPTIONS = {
  ...COMMON,
  fairLockWaitTimeout: { kind: "time", min: SECOND, max: 600 * SECOND, step: SECOND, usual: 300 * SECOND },
} as const satisfies Options;

export const LOCK = {
  id: "redisson",
  system: "redis",
  rank: 85,
  servers: 1,
  params: { lock: "lock", ttl: 30 * SECOND, work: 40 * SECOND },
  fields: ["ttl", "work", "limit"],
  options: COMMON,
  variants: {
    watchdog: { promises: [] },
    "lease-time": { promises: [], params: { ttl: 10 * SECOND } },
    fair: { promises: [], options: OPTIONS, campaign: { options: { fairLockWaitTimeout: 2 * SECOND } } },
    // Its counter is as safe as the server that has it.
    fenced: { promises: ["fencing"], campaignServers: [1, 1], campaignSetups: [{ durable: true }] },
  },
  campaign: { servers: [1, 3] },
} as const satisfies Lock;
