import type { Comparisons } from "../../lock.ts";

export const COMPARISONS: Comparisons = {
  discovery: ["discovery-published", "discovery-mended"],
};
