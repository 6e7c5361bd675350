/** etcd's Lock service. It keeps the mutex's own queue, so it is one more variant of that lock, and the two can be mixed. */
import type { Lock } from "../../lock.ts";
import { LOCK as MUTEX } from "../etcd-mutex/lock.ts";

export const LOCK = {
  ...MUTEX,
  fields: ["ttl", "work", "renews", "beatEvery", "limit", "twice"],
  variants: { service: { promises: ["fairness"] } },
} as const satisfies Lock;
