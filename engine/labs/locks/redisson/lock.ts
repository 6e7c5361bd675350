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
  readsWallClock: true,
  variables: { error: "exception" },
  servers: 1,
  params: { lock: "lock", ttl: 30 * SECOND, work: 40 * SECOND },
  fields: ["ttl", "work", "limit"],
  options: COMMON,
  variants: {
    watchdog: { improvedBy: "redisson-fenced", guarantees: [] },
    "lease-time": { neverRenews: true, improvedBy: "redisson-fenced", guarantees: [], params: { ttl: 10 * SECOND } },
    fair: {
      improvedBy: "redisson-fenced",
      guarantees: [],
      options: OPTIONS,
      fuzz: { options: { fairLockWaitTimeout: 2 * SECOND } },
    },
    // The fencing counter is only as durable as the server that stores it.
    fenced: { guarantees: ["fencing"], fuzzServers: [1, 1], fuzzSetups: [{ durable: true }] },
  },
  fuzz: { servers: [1, 3] },
} as const satisfies Lock;
