/** Which cases tell the same of different systems, or of one program as published and mended. */
import { inOrder } from "./catalog.ts";
import { FOUND } from "./generated/comparisons.ts";
import type { Comparisons } from "./lock.ts";

export interface Comparison {
  /** Its name is `lab.compare.<id>`. */
  readonly id: string;
  readonly rows: readonly (readonly [story: string, fenced?: string])[];
  /** Those of all rows. */
  readonly stories: readonly string[];
}

const PARTS = inOrder<Comparisons>(FOUND);

export const COMPARISONS: readonly Comparison[] = [...new Set(PARTS.flatMap((part) => Object.keys(part)))].map((id) => {
  const rows = PARTS.flatMap((part) => part[id] ?? []);
  return { id, rows: rows.map((row) => (typeof row === "string" ? [row] : row)), stories: rows.flat() };
});
