/** The cases that this lock contributes to each comparison, by comparison id. */
import type { Comparisons } from "../../lock.ts";

export const COMPARISONS: Comparisons = {
  abandoned: ["abandoned-service", "cut-off-waiting"],
  "expired-waiter": ["service-expired-3.4", "service-expired-3.5"],
  "foreign-key": ["foreign-key-service"],
};
