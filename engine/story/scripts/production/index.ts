/** The scripted stories about locks in common production use: PostgreSQL, Redisson and Kubernetes. */
import type { ScriptedStory } from "../../story.ts";
import { KUBERNETES_LEASE } from "./kubernetes-lease.ts";
import { POSTGRES_LOCK_TABLE } from "./postgres-lock-table.ts";
import { POSTGRES_POOL } from "./postgres-pool.ts";
import { POSTGRES_ROW_LOCK } from "./postgres-row-lock.ts";
import { POSTGRES_VERSION } from "./postgres-version.ts";
import { REDISSON_REPLICA } from "./redisson-replica.ts";
import { REDISSON_WATCHDOG } from "./redisson-watchdog.ts";

export const PRODUCTION_STORIES: readonly ScriptedStory[] = [
  POSTGRES_POOL,
  POSTGRES_ROW_LOCK,
  POSTGRES_LOCK_TABLE,
  POSTGRES_VERSION,
  REDISSON_WATCHDOG,
  REDISSON_REPLICA,
  KUBERNETES_LEASE,
];
