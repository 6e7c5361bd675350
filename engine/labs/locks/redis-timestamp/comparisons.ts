/** Story ids for the Redis SETNX lock, by comparison table: clock skew, late releases and more. */
import type { Comparisons } from "../../lock.ts";

export const COMPARISONS: Comparisons = {
  "holder-dies": ["holder-dies-redis-timestamp"],
  "holder-ends": ["holder-ends-redis-timestamp"],
  clocks: ["fast-client-clock", "slow-client-clock"],
  "late-release": ["late-release-published", "late-release-if-live", "late-release-mended"],
  "loser-overwrites": ["loser-overwrites-published", "loser-overwrites-mended"],
};
