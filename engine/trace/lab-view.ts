/**
 * View model of a lock lab: the clients' programs, the wait queue, who believes it holds the lock, who actually holds
 * it, and the protected resource.
 *
 * It is the same for every system. An etcd revision, a ZooKeeper sequence number and a Redis token all serve to order
 * the queue or identify an owner.
 */
import { type Micros, SECOND } from "../base/units.ts";
import type { ProcessId } from "../bus/command.ts";
import type { ProcessLiveness } from "./liveness.ts";

/** One flow of control in a client's program: the main one, or a timer's. */
export interface ThreadView {
  readonly name: string;
  /** The label of the current step; null after the thread has ended. */
  readonly step: string | null;
  /** The step before it; null at the thread's first step. */
  readonly previous: string | null;
  /** The trace event at which the thread moved from `previous` to `step`. */
  readonly arrival: number;
  /** For a user's program: the lines of that move, from 1. */
  readonly via?: readonly number[];
  /** When the thread reached that step. */
  readonly since: Micros;
  /** What the step is blocked on; null if it is runnable. `held`: suspended by the `hold-back` command. */
  readonly waits: "answer" | "event" | "time" | "held" | null;
}

/** What the clients compete for, which determines how they are judged and the wording on the stage. */
export type LabGoal =
  | "lock"
  /** Being the one client that is in charge of a job. */
  | "lead"
  /** An entry in a service registry, which any number of clients can have. */
  | "listing"
  /** A write to a row that is unchanged since the client read it. */
  | "version"
  /** An increment of the shared counter, which nothing protects. */
  | "counter";

/** How a client stands to the lock: what it believes, together with what the servers have. */
export type Standing =
  /** It believes that it holds the lock, and the servers agree. */
  | "holder"
  /** It believes that it holds the lock, and the servers disagree. */
  | "stale-holder"
  /** It believes that it holds a different lock, which the run does not judge. */
  | "other-lock"
  /** The servers have granted it the lock, and it has not learned that yet. */
  | "unaware"
  /** It has finished with the lock, and its release has not reached the servers. */
  | "releasing"
  /** It has crashed, failed or moved on, and the servers still list it as the holder. */
  | "abandoned"
  /** It is a terminal, at which somebody took the lock by hand. */
  | "manual"
  | "waiting"
  /** It does work that needs no lock. */
  | "working"
  | "none";

/** A client's state at the moment when it gave up waiting for the lock, or gave up a lock that it thought it had. */
export interface Setback {
  readonly at: Micros;
  /** It had got the lock. A renewal may fail while it is already releasing that. */
  readonly wasWorking: boolean;
  /** Its own deadline had passed. */
  readonly wasLate: boolean;
  /** Why the servers no longer had its entry, if they had lost it by then. */
  readonly ending?: HoldEnding;
}

/** The servers have dropped a client's entry, which held the lock or was queued for it. */
export interface Loss {
  readonly at: Micros;
  readonly ending: HoldEnding;
}

export interface LabClientView {
  readonly id: ProcessId;
  readonly liveness: ProcessLiveness;
  readonly program: string;
  readonly usesCounter?: true;
  readonly threads: readonly ThreadView[];
  /** `working`: the client believes it holds the lock and is in its critical section. */
  readonly state: "not-started" | "acquiring" | "waiting" | "working" | "releasing" | "done" | "gave-up" | "failed";
  /**
   * What to show in place of `not-started` at the start of a later round: the state in which the last one ended, and
   * `acquiring` from its first request on.
   */
  readonly shownState?: LabClientView["state"];
  /** The program's variables (key, revision, lease, watches), in the order in which they were first set. */
  readonly variables: readonly { readonly name: string; readonly value: string }[];
  readonly believes: boolean;
  readonly standing: Standing;
  /** Its queue entries from an earlier round, or for a user's program from before its last restart. */
  readonly leftBehind?: readonly string[];
  /** The fencing token of its grant. */
  readonly token: string | null;
  /** How the servers identify the client: its key, znode or token. */
  readonly identity: string | null;
  /** When the client believes its lock expires; null if it does not track that. */
  readonly deadline: Micros | null;
  /** Whether the main thread is suspended before its next step. */
  readonly held: boolean;
  /** Why its program failed. */
  readonly error: string | null;
  /**
   * When its present attempt began. An attempt lasts until the client asks for the lock again, or restarts. The next
   * two fields belong to the attempt and go with it, so nothing of an earlier turn can be told about this one.
   */
  readonly askedAt?: Micros;
  readonly setback?: Setback;
  readonly loss?: Loss;
  /** Number of watch events that woke the client while it waited. */
  readonly notifications: number;
  /** The last list of the queue that the client received. */
  readonly listed?: QueueListing;
}

/** The queue as a response listed it, which may be out of date. */
export interface QueueListing {
  /** The step of the main thread that received the response. */
  readonly step: string | null;
  /** The owners of the first `LISTED_SHOWN` entries. Null for an entry that no client of this lab made. */
  readonly first: readonly (ProcessId | null)[];
  readonly length: number;
}

/** One entry in the servers' wait queue. */
export interface QueuePlace {
  readonly identity: string;
  /** Null for a key that no client of this lab made. */
  readonly client: ProcessId | null;
  /** The revision or sequence number that orders the queue. Null if the system has none (Redis). */
  readonly order: number | null;
  /** The entry that this client watches, or null. `*`: all of them (thundering herd). */
  readonly watches: string | null;
  /** Set for the entry of a client's second mutex, and for one that its client no longer knows of. */
  readonly remark?: "second" | "orphaned" | "manual";
  /** When the lease, session or TTL expires unless renewed; null if it never does. */
  readonly expiresAt: Micros | null;
  readonly renewedAt: Micros | null;
  /** The full length of the lease, session or TTL, for the countdown ring. */
  readonly span: Micros | null;
}

/** An interval in which a client held the lock, either in its own belief or according to the servers. */
export interface Hold {
  readonly client: ProcessId | null;
  readonly identity: string | null;
  readonly token: string | null;
  readonly from: Micros;
  /** Null while it lasts. */
  readonly to: Micros | null;
  readonly event: number;
  /** Believed holds only: the belief concerns a different lock, which the oracle does not track. */
  readonly otherLock?: boolean;
  /** Believed holds only: when the servers granted the lock. Absent if they did not. */
  readonly grantedAt?: Micros;
  /** Believed holds only: another client was ahead in the servers' queue. */
  readonly outOfTurn?: true;
  /** Actual holds only: the expiry time after each of the last `LEASES_SHOWN` renewals. */
  readonly leases?: readonly HoldLease[];
  /** Actual holds only: why it ended. */
  readonly ending?: HoldEnding;
  /** Set for a plain lease, which the client does not use as a lock. */
  readonly isLease?: true;
}

export type HoldEnding =
  /** Its owner gave it up. */
  | "released"
  /** Its time ran out. */
  | "expired"
  /** Its lease or session was ended before that, by another client or by the servers. */
  | "revoked"
  /** Another client deleted its key, or its owner did so by mistake while it was in use. */
  | "deleted"
  /** Another client put its own value in the key. */
  | "overwritten"
  /** The servers lost their record of it, in a failover or a restore. */
  | "forgotten";

export interface HoldLease {
  readonly from: Micros;
  /** Null if there is no expiry. */
  readonly expiresAt: Micros | null;
  readonly span: Micros | null;
}

/** An interval in which two clients both believed that they held the lock. */
export interface Overlap {
  readonly first: ProcessId;
  readonly second: ProcessId;
  readonly from: Micros;
  readonly to: Micros | null;
  /** The trace event that started the overlap. */
  readonly event: number;
  /** The message key that explains whose belief was wrong and why the servers had reassigned the lock. */
  readonly why: string;
}

export interface ResourceWrite {
  readonly client: ProcessId;
  readonly token: string | null;
  readonly at: Micros;
  readonly event: number;
  /** `stale`: accepted, although it loses an update (see `labs/fold/resource.ts`). `refused`: stopped by fencing. */
  readonly fate: "accepted" | "stale" | "refused";
  /** For a rejected write, the largest token that the resource had seen. */
  readonly greatest: string | null;
  /** For a counter: the value written, and the number of accepted writes, which it should equal. */
  readonly count?: { readonly value: number; readonly expected: number };
  /** Set if the counter went wrong without a stale read: a user's program wrote something other than its read plus one. */
  readonly miscount?: { readonly before: number };
}

export interface CounterRead extends Pick<ResourceWrite, "client" | "token" | "at" | "event"> {
  /** Null if fencing refused the read. */
  readonly value: number | null;
}

export interface ResourceView {
  /** Present if the resource is a counter. */
  readonly counter?: { readonly reads: readonly CounterRead[]; readonly value: number; readonly accepted: number };
  readonly fencedReads?: boolean;
  readonly id: ProcessId;
  /** Whether it refuses tokens smaller than the greatest one seen. */
  readonly fenced: boolean;
  readonly writer: ProcessId | null;
  readonly greatest: string | null;
  /** The most recent writes, oldest first. */
  readonly writes: readonly ResourceWrite[];
  /** The number of stale writes. One of them can undo several increments: see `updatesLost`. */
  readonly lostUpdates: number;
  readonly refused: number;
}

/** A counter lacks the increments that were lost, unless a client has written some other number than one more. */
export function updatesLost({ counter, lostUpdates, writes }: ResourceView): number {
  if (counter === undefined || lostUpdates === 0 || writes.some(({ miscount }) => miscount)) return lostUpdates;
  return counter.accepted > counter.value ? counter.accepted - counter.value : lostUpdates;
}

/** A fenced resource serves every request without a token, so it checks nothing until some client has one. */
export function checksTokens({ resource, believed }: Pick<LabView, "resource" | "believed">): boolean {
  if (resource?.fenced !== true) return false;
  return resource.greatest !== null || believed.some(({ token }) => token !== null);
}

/** A server that runs neither Raft nor Zab, such as Redis. */
export interface LabServerView {
  readonly id: ProcessId;
  readonly role: "primary" | "replica";
}

/** `alone` is a server that takes no part in replication. */
export type HostRole = LabServerView["role"] | "alone";

export function hostRoleOf({ servers, independent }: LabView, id: ProcessId): HostRole | undefined {
  const role = servers.find((server) => server.id === id)?.role;
  return role && (independent || servers.length === 1) ? "alone" : role;
}

/** The row that optimistic clients read, and update only if its version is unchanged. */
export interface VersionedRow {
  readonly value: string;
  readonly version: number;
  readonly writer: ProcessId | null;
}

export interface SessionView {
  readonly id: number;
  /** The client that is using the session. */
  readonly client: ProcessId | null;
  readonly isPooled: boolean;
  /** The state as the server reports it. */
  readonly state: string;
  /** The clients for which the session holds the lock, in acquisition order. Null stands for a terminal user. */
  readonly takenBy: readonly (ProcessId | null)[];
  readonly waits: boolean;
}

export interface TerminalView {
  /** Null while it waits for an answer. */
  readonly prompt: string | null;
  readonly lines: readonly { readonly event: number; readonly text: string; readonly isEcho: boolean }[];
}

export interface LabView {
  /** Which lab: `etcd-fair`, `etcd-txn`, `etcd-mutex`, `etcd-election`, `zookeeper`, `redis-timestamp`, `redis-token`, `redlock`, `optimistic` … */
  readonly lab: string;
  readonly variant: string;
  readonly goal: LabGoal;
  /** When the clients may start. Story times are relative to this. */
  readonly startsAt: Micros;
  /** The name of the lock. */
  readonly lock: string;
  /** Servers whose role is assigned, in start order. Empty for systems that elect a leader. */
  readonly servers: readonly LabServerView[];
  /** True if the servers do not replicate to each other, so none is the primary. */
  readonly independent: boolean;
  /** The clients run a user's program, and the servers do not show who holds its lock. There are then no holds. */
  readonly isHolderUnknown?: true;
  /** Clients come back for the lock after their program has ended. */
  readonly isEndless?: true;
  /** How many replicas must confirm a client's key before it begins to work. Absent if it waits for none. */
  readonly replicasAwaited?: number;
  /** When any client last gave up. */
  readonly setbackAt?: Micros;
  /** The servers that act as a primary, in the order of their promotion. */
  readonly primaries: readonly ProcessId[];
  readonly clients: readonly LabClientView[];
  readonly queue: readonly QueuePlace[];
  /** The holder according to each server, for systems whose servers can disagree. */
  readonly copies?: Readonly<Record<ProcessId, ProcessId>>;
  readonly row?: VersionedRow;
  readonly sessions?: readonly SessionView[];
  /** Only the terminals that have been used. */
  readonly terminals?: Readonly<Record<ProcessId, TerminalView>>;
  /** The holds that clients believed in, and the actual holds. Each list has the last `HOLDS_SHOWN`, oldest first. */
  readonly believed: readonly Hold[];
  readonly held: readonly Hold[];
  readonly overlaps: readonly Overlap[];
  readonly resource: ResourceView | null;
  /** Watch events delivered to waiting clients, all together. */
  readonly notifications: number;
  readonly messages: number;
  /** Total time in which a client wanted the lock and no client held it, or its holder had crashed. */
  readonly withoutHolder: Micros;
  /** Number of grants that violated queue order. */
  readonly outOfTurn: number;
}

declare module "./part.ts" {
  interface PartViews {
    lab: LabView;
  }
}

export const LEASES_SHOWN = 64;
export const HOLDS_SHOWN = 200;
export const LISTED_SHOWN = 3;
export const WRITES_SHOWN = 40;
/** A setback is news for this long, unless its client asks again sooner. */
export const SETBACK_SHOWN: Micros = 4 * SECOND;

/** A client's write to the resource, as the trace has it on the wire. */
export interface WriteRequest {
  readonly type: "resource-write";
  readonly n: number;
  readonly value: string;
  readonly token: string | null;
}
