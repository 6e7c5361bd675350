/**
 * Declares a PostgreSQL lock table: a row with an owner and an expiry time. It needs no session or open transaction.
 */
import { MS, SECOND } from "../../../base/units.ts";
import { withEachPool } from "../../../systems/postgres/about.ts";
import type { Lock } from "../../lock.ts";

export const LOCK = {
  id: "pg-table",
  system: "postgres",
  rank: 93,
  readsWallClock: true,
  servers: 1,
  initStatements: [
    "CREATE TABLE locks (name text PRIMARY KEY, owner text, until timestamptz NOT NULL, token bigint DEFAULT 1)",
  ],
  params: { lock: "job", ttl: 10 * SECOND, beatEvery: 3 * SECOND, retry: 500 * MS },
  fields: ["ttl", "work", "retry", "limit"],
  fuzz: { servers: [1, 3] },
  fixedBy: {
    expired: "pg-table-pause-fenced",
    deleted: "pg-table-late-mended",
    overwritten: "pg-table-clock-mended",
    forgotten: "pg-table-synchronous",
  },
  variants: {
    published: { neverRenews: true, improvedBy: "pg-table-mended", guarantees: [], lacks: ["safe-release"] },
    mended: {
      fields: ["ttl", "work", "retry", "beatEvery", "limit", "ownDeadline"],
      params: { ownDeadline: true },
      setup: { options: { synchronous: true } },
      guarantees: ["fencing", "exclusion"],
      fuzzSetups: withEachPool({ synchronous: true }),
    },
  },
} as const satisfies Lock;
