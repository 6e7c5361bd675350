/** Story ids for service discovery on etcd, by comparison table: the published and the fixed program. */
import type { Comparisons } from "../../lock.ts";

export const COMPARISONS: Comparisons = {
  discovery: ["discovery-published", "discovery-mended"],
};
