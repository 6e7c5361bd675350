/** Declares Redisson's locks. `ttl` is lockWatchdogTimeout, or the explicit lease time. */
import { SECOND } from "../../../base/units.ts";
import type { OptionSpecs } from "../../../systems/contract/options.ts";
import type { Lock } from "../../lock.ts";

const COMMON = {
  /** useSingleServer never waits for replicas. `unchecked` waits but ignores the result. */
  redissonServers: { kind: "choice", of: ["sentinel", "unchecked", "single"], usual: "sentinel" },
  reentry: { kind: "choice", of: ["none", "balanced", "forgotten"], usual: "none" },
} as const satisfies OptionSpecs;

export const OPTIONS = {
  ...COMMON,
  fairLockWaitTimeout: { kind: "time", min: SECOND, max: 600 * SECOND, step: SECOND, usual: 300 * SECOND },
} as const satisfies OptionSpecs;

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
    // The fencing counter is only as durable as the server that stores it.
    fenced: { promises: ["fencing"], campaignServers: [1, 1], campaignSetups: [{ durable: true }] },
  },
  campaign: { servers: [1, 3] },
} as const satisfies Lock;
