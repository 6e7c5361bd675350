/**
 * When a member restarts its election timer. In the paper's Figure 2, it does so when it hears from the leader, grants a
 * vote or starts an election. etcd also does so when it sees a higher term or loses an election.
 */
export const TIMER_RULES = ["paper", "etcd"] as const;
export type TimerRule = (typeof TIMER_RULES)[number];
