/** A fair lock on etcd, built by hand from a prefix, leases, revisions and watches. */
import type { Lock } from "../../lock.ts";

export const LOCK = {
  id: "etcd-fair",
  system: "etcd",
  rank: 10,
  servers: 3,
  params: {},
  fields: ["ttl", "work", "renews", "beatFirst", "beatEvery", "limit", "ownDeadline", "twice"],
  variants: {
    published: { promises: ["fencing"] },
    mended: { params: { ownDeadline: true }, promises: ["fairness", "fencing", "exclusion"] },
    guarded: { params: { ownDeadline: true } },
    herd: { params: { ownDeadline: true } },
    "published-noting": {},
    "mended-noting": { params: { ownDeadline: true } },
  },
} as const satisfies Lock;
