/** Declares client-go's leader election with a Kubernetes Lease. `ttl` is LeaseDuration and `retry` is RetryPeriod. */
import { MS, SECOND } from "../../../base/units.ts";
import type { Lock } from "../../lock.ts";

/** Shorter than 15 / 10 / 2 s, so that a fuzz run sees several leaders. */
const FUZZ_PARAMS = { retry: 500 * MS, options: { renewDeadline: 2 * SECOND } };

export const LOCK = {
  id: "kube-lease",
  system: "kubernetes",
  readsWallClock: true,
  goal: "lead",
  servers: 3,
  params: { lock: "leader", ttl: 15 * SECOND, retry: 2 * SECOND, work: 60 * SECOND },
  fields: ["ttl", "work", "retry"],
  options: {
    renewDeadline: { kind: "time", min: SECOND, max: 3_600 * SECOND, step: SECOND, usual: 10 * SECOND },
    releaseOnCancel: { kind: "switch", usual: false },
  },
  variants: {
    published: {
      improvedBy: "kube-lease-fenced",
      beyondSearch: "kube-fast-clock",
      guarantees: ["exclusion"],
      fuzz: FUZZ_PARAMS,
    },
    "carries-on": { improvedBy: "kube-lease-fenced", guarantees: [], fuzz: FUZZ_PARAMS },
    fenced: { guarantees: ["exclusion", "fencing"], fuzz: FUZZ_PARAMS },
  },
  fuzz: { ttlSeconds: [5, 7], driftPpm: [-500_000, 500_000] },
} as const satisfies Lock;
