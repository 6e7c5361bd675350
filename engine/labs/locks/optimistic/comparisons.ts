import type { Comparisons } from "../../lock.ts";

export const COMPARISONS: Comparisons = {
  "no-lock": ["optimistic-pause"],
};
