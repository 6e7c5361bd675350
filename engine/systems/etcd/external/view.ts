/** The view of external clients: real programs, of which the cluster sees only connections and requests. */
import type { Micros } from "../../../base/units.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { HoldEnding } from "../../../trace/lab-view.ts";

/** The simulated processes that represent external clients. Any further clients share the last slot. */
export const SLOTS = ["p1", "p2", "p3", "p4", "p5", "p6", "p7", "p8"] as readonly string[] as readonly ProcessId[];

export interface ExternalRequest {
  /** The request's sequence number within its external client, from 1. */
  readonly n: number;
  readonly at: Micros;
  /** Without the service name: Put, LeaseGrant. */
  readonly method: string;
  /** The request's key, lock name or TTL. */
  readonly about: string;
}

export interface ProgramView {
  readonly id: ProcessId;
  /** The operating system's name for the external client. `name` adds a number if that is already taken. */
  readonly program: string;
  readonly name: string;
  /** The client library's user agent. Empty before the first call. */
  readonly agent: string;
  readonly connections: number;
  /** The member that received the last request. */
  readonly member: ProcessId;
  /** The number of pending unary calls. `streams` counts the open streams. */
  readonly waiting: number;
  readonly streams: number;
  /** The latest requests. Repeated ones are dropped first. */
  readonly asked: readonly ExternalRequest[];
}

/** A key with which an external client holds or waits for a lock. */
export interface ClaimView {
  /** The revision that created the key, followed by the key. */
  readonly id: string;
  readonly client: ProcessId;
  readonly name: string;
  readonly lock: string;
  /** Hexadecimal. */
  readonly lease: string;
  /**
   * - `waits`: another claim is ahead in the queue, or the client has not yet learned that its claim is first.
   * - `holds`: the claim is first in the queue, and its client has received a response since it became first.
   * - `lost`: the key expired, or was deleted or taken over, without the client releasing it.
   * - `finished`: the client released the lock, or gave up a lost claim.
   */
  readonly state: "waits" | "holds" | "lost" | "finished";
  /** A put removed its lease, so it never expires. */
  readonly isStuck: boolean;
  /** The terminal's command that made it has ended, so nobody believes in it. */
  readonly isOrphan?: true;
  /** A terminal's `elect` made it. */
  readonly isCampaign?: true;
  readonly ending: HoldEnding | null;
  /** When the claim was made, began to hold the lock, lost or released its key, and finished. Null until then. */
  readonly askedAt: Micros;
  readonly heldAt: Micros | null;
  readonly goneAt: Micros | null;
  readonly finishedAt: Micros | null;
  /** When the external client first wrote after losing the lock. */
  readonly wroteAt: Micros | null;
}
