/** Declares PostgreSQL's row lock: a row that a transaction has selected FOR UPDATE. */
import { MS, SECOND } from "../../../base/units.ts";
import { withEachPool } from "../../../systems/postgres/about.ts";
import type { Lock } from "../../lock.ts";

export const LOCK = {
  id: "pg-row",
  system: "postgres",
  lastsForSession: true,
  rank: 91,
  servers: 1,
  initStatements: [
    "CREATE TABLE jobs (name text PRIMARY KEY, token bigint NOT NULL DEFAULT 0)",
    "INSERT INTO jobs VALUES ($1)",
  ],
  params: { lock: "job", ttl: 10 * SECOND, beatEvery: 3 * SECOND, retry: 500 * MS },
  fields: ["work", "retry", "limit"],
  options: { ifLocked: { kind: "choice", of: ["wait", "NOWAIT", "SKIP LOCKED"], usual: "wait" } },
  fuzz: { servers: [1, 3] },
  fixedBy: { released: "pg-row-queue", "session-ended": "pg-row-pause-fenced", forgotten: "pg-row-pause-fenced" },
  variants: {
    published: { improvedBy: "pg-row-mended", guarantees: [], fuzzSetups: withEachPool({ keepalives: true }) },
    autocommit: { improvedBy: "pg-row-mended", fields: ["work", "retry"], guarantees: [] },
    mended: {
      fields: ["ttl", "work", "retry", "beatEvery", "limit", "ownDeadline"],
      options: {},
      params: { ownDeadline: true },
      setup: { options: { synchronous: true } },
      guarantees: ["fencing"],
      fuzz: { ownDeadline: true },
      fuzzSetups: withEachPool({ synchronous: true }),
    },
  },
} as const satisfies Lock;
