/** Story ids for etcd's Lock service, by comparison table: abandoned or expired waiters, and foreign keys. */
import type { Comparisons } from "../../lock.ts";

export const COMPARISONS: Comparisons = {
  abandoned: ["abandoned-service", "cut-off-waiting"],
  "expired-waiter": ["service-expired-3.4", "service-expired-3.5"],
  "foreign-key": ["foreign-key-service"],
};
