/** Declares optimistic concurrency on PostgreSQL: a row is updated only if its version column is still the one read. */
import { MS, SECOND } from "../../../base/units.ts";
import { withEachPool } from "../../../systems/postgres/about.ts";
import type { Lock } from "../../lock.ts";

/** Keeps the clients busy enough that faults hit queries in flight. */
const FUZZ_PARAMS = { work: 50 * MS, rounds: 40 };

export const LOCK = {
  id: "pg-version",
  system: "postgres",
  rank: 101,
  excludes: false,
  goal: "version",
  steps: { read: "read" },
  variables: { value: "value", version: "version", increments: "added" },
  servers: 1,
  initStatements: [
    "CREATE TABLE counters (name text PRIMARY KEY, value int DEFAULT 0, version int DEFAULT 0, writer text)",
    "CREATE TABLE done (id text PRIMARY KEY)",
    "INSERT INTO counters VALUES ($1)",
  ],
  params: { lock: "counter", work: 1 * SECOND, retry: 500 * MS },
  fields: ["work", "retry", "rounds"],
  variants: {
    published: { improvedBy: "pg-version-mended", guarantees: [], fuzz: FUZZ_PARAMS },
    unchecked: { improvedBy: "pg-version-mended", guarantees: [], fuzz: FUZZ_PARAMS },
    mended: { guarantees: ["count"], fuzz: FUZZ_PARAMS, fuzzSetups: withEachPool({}) },
  },
} as const satisfies Lock;
