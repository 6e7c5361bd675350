/** Declares ZooKeeper's lock recipe with ephemeral sequential nodes. A new lab uses Curator's 60 s session timeout. */
import { SECOND } from "../../../base/units.ts";
import type { Lock } from "../../lock.ts";

export const LOCK = {
  id: "zookeeper",
  system: "zookeeper",
  rank: 60,
  servers: 3,
  params: { lock: "mylock", ttl: 60 * SECOND, beatFirst: null },
  fields: ["ttl", "work", "limit", "ownDeadline", "twice"],
  variants: {
    published: {
      fields: ["ttl", "work", "limit", "twice"],
      params: { ttl: 30 * SECOND, limit: 30 * SECOND },
      promises: ["fencing"],
      campaign: { limit: 8 * SECOND },
    },
    mended: { promises: ["fairness", "fencing"], revisedIn: 9 },
    herd: { promises: ["fairness", "fencing"] },
    "no-rewatch": { promises: [], lacks: ["progress"] },
    "by-text": { promises: [] },
    "expired-only": { promises: ["fairness", "fencing"] },
    "takes-found": { promises: [] },
    "asks-owner": { promises: ["fairness", "fencing"] },
    container: { promises: [] },
    czxid: { promises: ["fairness", "fencing"] },
  },
  campaign: { ttlSeconds: [4, 4] },
} as const satisfies Lock;
