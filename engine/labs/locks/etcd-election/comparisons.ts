/** The cases that this lock contributes to each comparison, by comparison id. */
import type { Comparisons } from "../../lock.ts";

export const COMPARISONS: Comparisons = {
  "late-renewal": ["late-renewal", "late-renewal-mended"],
  "expired-candidate": ["election-expired-published", "election-expired-mended"],
};
