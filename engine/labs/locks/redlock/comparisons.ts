/** The cases that this lock contributes to each comparison, by comparison id. */
import type { Comparisons } from "../../lock.ts";

export const COMPARISONS: Comparisons = {
  failover: ["redlock-one-forgets"],
  "majority-forgets": [
    "redlock-majority-forgets-published",
    "redlock-majority-forgets-durable",
    "redlock-majority-forgets-late",
    "redlock-one-forgets",
  ],
};
