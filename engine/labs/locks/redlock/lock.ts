/** Declares Redlock: the token lock on a majority of independent Redis servers. */
import { MS, SECOND } from "../../../base/units.ts";
import type { Lock } from "../../lock.ts";

export const LOCK = {
  id: "redlock",
  system: "redis",
  rank: 90,
  readsWallClock: true,
  independent: true,
  servers: 5,
  params: { lock: "lock", ttl: 10 * SECOND, beatFirst: null, retry: 200 * MS },
  fields: ["ttl", "work", "retry", "limit", "ownDeadline", "twice"],
  variants: {
    published: { neverRenews: true, guarantees: [] },
  },
} as const satisfies Lock;
