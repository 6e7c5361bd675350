/** Story ids for etcd's Go mutex, by comparison table: dead holders, expired waiters and more. */
import type { Comparisons } from "../../lock.ts";

export const COMPARISONS: Comparisons = {
  "holder-dies": ["holder-dies-mutex"],
  "holder-ends": ["holder-ends-mutex"],
  "lost-heartbeat-each": ["lost-heartbeat-mutex"],
  "lost-reply": ["lost-reply-mutex"],
  "cut-off": ["cut-off-mutex"],
  "two-mutexes": ["two-mutexes"],
  "expired-waiter": ["expired-waiter-3.4", "expired-waiter-3.5"],
  "leader-dies": ["leader-dies-mutex"],
  "clock-jumps": ["clock-jumps-mutex"],
};
