/**
 * `lockstep/etcd`: a simulated cluster inside a test. docs/reference/lockstep-etcd.md has an example, and
 * docs/reference/faults.md the fault grammar.
 */

export interface EtcdOptions {
  /** Fixes the cluster's timeouts, delays and ids. Default: 1. */
  readonly seed?: number | undefined;
  /** 1 to 9. Default: 3. */
  readonly members?: number | undefined;
  /** One port per member. Default: free ports. */
  readonly ports?: readonly number[] | undefined;
  /** PEM text. The ports then accept TLS as well. Clients are not asked for a certificate. */
  readonly tls?: { readonly cert: string; readonly key: string } | undefined;
  /** Host names that HTTP/1 requests may use besides those of loopback, such as host.docker.internal. */
  readonly allowedHosts?: readonly string[] | undefined;
  readonly release?: "3.7.4" | "3.4.23" | undefined;
  /** etcd's --quota-backend-bytes; -1 for none. Default, or 0: 64 MiB, because all members share this process's memory. */
  readonly quotaBytes?: number | undefined;
  /** etcd's --max-request-bytes, up to 10 MiB. Default: 1.5 MiB. */
  readonly maxRequestBytes?: number | undefined;
  /** etcd's --max-txn-ops. Default: 128. */
  readonly maxTxnOps?: number | undefined;
  /** etcd's --heartbeat-interval, in milliseconds. Default: 100. */
  readonly heartbeatInterval?: number | undefined;
  /** etcd's --election-timeout, in milliseconds. Default: 1,000. */
  readonly electionTimeout?: number | undefined;
  /** The text of a fault file. */
  readonly faults?: string | undefined;
  /** Called for each event as it happens. */
  readonly onEvent?: (event: RunEvent) => void;
  /** Called for each request that a client sends. Calls are not kept in the report. */
  readonly onCall?: (call: Call) => void;
  /** Called for each injected fault. `onEvent` receives these too. */
  onFault?: (injection: Injection) => void;
}

export interface Timed {
  /** Seconds since the first connection, which is the clock of fault lines. 0 before it. */
  readonly time: number;
  /** Seconds since the cluster started, which is the clock of the page's timeline. */
  readonly seconds: number;
}

/** A request from a client. On a stream, each message counts as a call, except the cancellation of a watch. */
export interface Call extends Timed {
  /** The client's name in fault lines. */
  readonly client: string;
  /** Numbers the run's connections, from 1. */
  readonly connection: number;
  /** Without its service, such as Txn, Range, LeaseGrant, LeaseKeepAlive, Watch or Lock. */
  readonly method: string;
  /** The first key or lock name in the request. */
  readonly key: string | null;
  /** Whether the request can change a key, or grant or revoke a lease. A keep-alive is not a write. */
  readonly isWrite: boolean;
  /** For LeaseGrant, the requested TTL in seconds. */
  readonly ttl: number | null;
  /** The client's relation to a lock when it sent the request. */
  readonly lock: "holds" | "waits" | "lost" | null;
}

export interface FaultEvent extends Timed {
  readonly type: "injected" | "ended";
  /** The fault line as written. */
  readonly fault: string;
  /** Members by id, clients by name. */
  readonly targets: readonly string[];
}

/**
 * `expired`: the lease ran out. `revoked`, `deleted`, `overwritten`: another client did that to the lease or the key.
 * `forgotten`: a restored snapshot lacks the key.
 */
export type LossCause = "expired" | "revoked" | "deleted" | "overwritten" | "forgotten";

export interface LockEvent extends Timed {
  /** `stuck`: a put removed the key's lease. `stale-write`: the client changed `key` after losing the lock. */
  readonly type: "acquired" | "released" | LossCause | "stuck" | "stale-write";
  readonly client: string;
  readonly lock: string;
  /** False if the client was still waiting. */
  readonly held: boolean;
  /** The client that caused it. */
  readonly by?: string;
  readonly key?: string;
}

/** A lease expired that held no recognised lock. `client` is empty if its owner is unknown. */
export interface ExpiryEvent extends Timed {
  readonly type: "lease-expired";
  readonly client: string;
  /** The keys that were deleted with it, in `revision`. */
  readonly keys: readonly string[];
  readonly revision: number;
}

/** The first write of one of an expired lease's keys, or by another client than its owner, `after`. */
export interface NextWriteEvent extends Timed {
  readonly type: "wrote-next";
  readonly client: string;
  readonly key: string;
  readonly after: string;
}

export type RunEvent =
  | FaultEvent
  | LockEvent
  | ExpiryEvent
  | NextWriteEvent
  | (Timed & { readonly type: "warning"; readonly message: string });

export type Injection = Omit<FaultEvent, "type">;

export interface LockLoss extends Omit<LockEvent, "type"> {
  readonly cause: LossCause;
}

export interface Etcd {
  /** `127.0.0.1:PORT` of n1, n2 … */
  readonly endpoints: string[];
  /** `ETCDCTL_ENDPOINTS`, `ETCD_ENDPOINTS` and `ETCD_URLS`, for a child process. */
  readonly env: Readonly<Record<string, string>>;
  /** The leader that has a quorum. */
  readonly leader: string | null;
  /**
   * Injects a fault such as "crash the leader for 2s" as soon as it is possible. A line with a "when" or "whenever"
   * trigger, such as "when worker calls Txn, drop the reply", is armed before this returns, and resolves at its first
   * injection. Rejects, and disarms the line, after `withinMs` (30,000), or at once if the client that it should pause or
   * kill is not a descendant of this process.
   */
  inject(fault: string, withinMs?: number): Promise<Injection>;
  /** Waits for a condition such as "there is a leader". Rejects after `withinMs` (30,000). */
  until(condition: string, withinMs?: number): Promise<void>;
  /** Resumes every paused client, and closes the ports. */
  stop(): Promise<Report>;
}

export interface Report {
  /** The names of the clients that connected. */
  readonly clients: readonly string[];
  readonly injected: readonly Injection[];
  /** The fault lines that were never injected. */
  readonly untriggered: readonly string[];
  /** Locks, and places in their queues, that ended before their client released them. */
  readonly lost: readonly LockLoss[];
  /** Locks that still exist without a lease. */
  readonly stuck: readonly { readonly client: string; readonly lock: string }[];
  readonly staleWrites: readonly LockEvent[];
  /** Everything that `onEvent` received, in order. */
  readonly events: readonly RunEvent[];
  /** The invariants that were checked. They are about the simulated cluster, not about your program. */
  readonly invariants: readonly string[];
  /** A description of the first invariant violation, or null. */
  readonly violation: string | null;
  /** Seconds by which the cluster's clock fell behind the wall clock after the first connection. */
  readonly lag: number;
  /** The record reached its size limit. The cluster kept serving, and the run file ends there. */
  readonly isFull: boolean;
  /** The trace hash of the run, and of its unmasked run file. */
  readonly hash: string;
  /**
   * The text of the file that the page replays. Values and passwords are masked unless `masked` is false. It throws if the
   * masked run would go differently.
   */
  runFile(options?: { readonly masked?: boolean }): string;
  /** The run as a link to the given Lockstep page, or null if it is too large for a link. It masks as `runFile` does. */
  link(page: string, options?: { readonly masked?: boolean }): string | null;
}

/** Resolves when the cluster has a leader. The cluster runs in the calling thread, which must not block on it. */
export function startEtcd(options?: EtcdOptions): Promise<Etcd>;
