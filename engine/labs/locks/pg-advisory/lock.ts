/** Declares PostgreSQL's advisory lock: a numeric key that a session or transaction holds in the server's memory. */
import { MS, SECOND } from "../../../base/units.ts";
import { withEachPool } from "../../../systems/postgres/about.ts";
import type { Lock } from "../../lock.ts";

export const LOCK = {
  id: "pg-advisory",
  system: "postgres",
  lastsForSession: true,
  rank: 92,
  servers: 1,
  initStatements: [
    "CREATE TABLE jobs (name text PRIMARY KEY, token bigint NOT NULL DEFAULT 0)",
    "INSERT INTO jobs VALUES ($1)",
  ],
  params: { lock: "job", ttl: 10 * SECOND, beatEvery: 3 * SECOND, retry: 500 * MS },
  fields: ["work", "retry", "limit"],
  options: { tryLock: { kind: "switch", usual: false } },
  fuzz: { servers: [1, 3] },
  fixedBy: {
    "same-session": "pg-pool-xact",
    "session-ended": "pg-advisory-pause-fenced",
    forgotten: "pg-advisory-restart-mended",
  },
  variants: {
    // Behind a transaction pool its unlock can reach another session, and the lock is then never released.
    published: {
      improvedBy: "pg-advisory-mended",
      guarantees: [],
      lacks: ["progress"],
      fuzzSetups: withEachPool({ keepalives: true }),
    },
    xact: { improvedBy: "pg-advisory-mended", guarantees: [], fuzzSetups: withEachPool({}) },
    mended: {
      fields: ["ttl", "work", "retry", "beatEvery", "limit", "ownDeadline"],
      params: { ownDeadline: true },
      setup: { options: { synchronous: true } },
      guarantees: ["fencing"],
      fuzz: { ownDeadline: true },
      fuzzSetups: withEachPool({ synchronous: true }),
    },
  },
} as const satisfies Lock;
