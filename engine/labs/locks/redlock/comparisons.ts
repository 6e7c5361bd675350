/** Story ids for Redlock, by comparison table: one server or a majority loses the key. */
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
