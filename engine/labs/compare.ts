/**
 * Comparisons group the cases that run one scenario on different systems, or on a program's published and fixed
 * variants.
 */
import { sortByLockRank } from "./catalog.ts";
import { FOUND } from "./generated/comparisons.ts";
import type { Comparisons } from "./lock.ts";

export interface Comparison {
  /** The display name is the UI string `lab.compare.<id>`. */
  readonly id: string;
  readonly rows: readonly (readonly [story: string, fenced?: string])[];
  /** The story ids of all rows. */
  readonly stories: readonly string[];
}

const PARTS = sortByLockRank<Comparisons>(FOUND);

export const COMPARISONS: readonly Comparison[] = [...new Set(PARTS.flatMap((part) => Object.keys(part)))].map((id) => {
  const rows = PARTS.flatMap((part) => part[id] ?? []);
  return { id, rows: rows.map((row) => (typeof row === "string" ? [row] : row)), stories: rows.flat() };
});
