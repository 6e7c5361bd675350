/** Story ids for optimistic concurrency on etcd, by comparison table: a pause without any lock. */
import type { Comparisons } from "../../lock.ts";

export const COMPARISONS: Comparisons = {
  "no-lock": ["optimistic-pause"],
};
