/** The cases that this lock contributes to each comparison, by comparison id. */
import type { Comparisons } from "../../lock.ts";

export const COMPARISONS: Comparisons = {
  "no-lock": ["optimistic-pause"],
};
