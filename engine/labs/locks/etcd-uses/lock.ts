/** Declares two uses of leases and watches other than locking: service discovery and configuration publishing. */
import { SECOND } from "../../../base/units.ts";
import type { Lock } from "../../lock.ts";

const CONFIGURATION = { lock: "/config/web", work: 4 * SECOND, rounds: 5 };

export const LOCK = {
  id: "etcd-uses",
  system: "etcd",
  rank: 50,
  excludes: false,
  goal: "listing",
  variables: { registration: "registered", version: "version" },
  servers: 3,
  params: {
    lock: "/services/web",
    ttl: 30 * SECOND,
    beatFirst: 10 * SECOND,
    beatEvery: 10 * SECOND,
    work: 60 * SECOND,
  },
  fields: ["ttl", "work", "renews", "beatFirst", "beatEvery"],
  variants: {
    published: { improvedBy: "etcd-uses-mended" },
    mended: {},
    follower: { fields: [], observes: "publisher", observedVariable: "known", params: CONFIGURATION },
    publisher: { fields: ["work", "rounds"], params: CONFIGURATION },
  },
} as const satisfies Lock;
