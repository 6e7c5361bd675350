/** Story ids for etcd's election, by comparison table: a late renewal and an expired candidate. */
import type { Comparisons } from "../../lock.ts";

export const COMPARISONS: Comparisons = {
  "late-renewal": ["late-renewal", "late-renewal-mended"],
  "expired-candidate": ["election-expired-published", "election-expired-mended"],
};
