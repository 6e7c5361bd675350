/** PostgreSQL's metadata and server options, for forms and links. */
import { SECOND } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { LabSetup, SystemInfo } from "../contract/config.ts";
import type { ResolvedOptions } from "../contract/options.ts";
import { RELEASE } from "./core/protocol.ts";

const TIMEOUT = { kind: "time", min: 0, max: 60 * SECOND, step: SECOND / 2, usual: 0 } as const;

export const ABOUT_POSTGRES = {
  name: "PostgreSQL",
  releases: [RELEASE],
  switches: [],
  hasPrimary: true,
  options: {
    pool: { kind: "choice", of: ["none", "session", "no-reset", "transaction"], usual: "none" },
    poolSize: { kind: "count", min: 1, max: 20, step: 1, usual: 20 },
    synchronous: { kind: "switch", usual: false },
    keepalives: { kind: "switch", usual: false },
    lockTimeout: TIMEOUT,
    statementTimeout: TIMEOUT,
    idleTimeout: TIMEOUT,
  },
  console: {
    name: "psql",
    prompt: "postgres=#",
    terminals: ["t1", "t2"] as readonly string[] as readonly ProcessId[],
    examples: [
      "SELECT pid, application_name, state, pg_blocking_pids(pid) FROM pg_stat_activity",
      "SELECT pid, locktype, mode, granted FROM pg_locks",
      "SELECT pg_advisory_lock(hashtext('job'))",
      "SELECT pg_terminate_backend(pid) FROM pg_locks WHERE granted AND mode = 'ExclusiveLock' AND locktype <> 'tuple'",
    ],
  },
} as const satisfies SystemInfo;

export type PostgresOptions = Partial<ResolvedOptions<typeof ABOUT_POSTGRES.options>>;

/** One setup per pool mode, for fuzz runs. */
export function withEachPool(options: PostgresOptions): readonly LabSetup[] {
  return ABOUT_POSTGRES.options.pool.of.map((pool) => ({ options: { ...options, pool, poolSize: 3 } }));
}
