/**
 * The interface of the three-member cluster that the fault matrix runs against: real etcd (`real.ts`), or Lockstep
 * behind the gateway's protocol code (`simulated.ts`).
 */
import type { Duplex } from "node:stream";

export type MemberFault = "pause" | "resume" | "kill" | "restart";

/** Members are numbered 0 to 2. The clock is the wall clock for a real cluster, and simulated time for Lockstep's. */
export interface MatrixCluster {
  /** Opens a connection to a member's client port. */
  connect(member: number): Duplex;
  inject(fault: MemberFault, member: number): Promise<void>;
  nowMs(): number;
  sleep(ms: number): Promise<void>;
}

export const MEMBERS = [0, 1, 2] as const;
