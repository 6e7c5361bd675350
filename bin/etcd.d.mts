/** `lockstep/etcd`: a cluster inside a test. docs/faults.md has an example, and the words of faults and facts. */

export interface EtcdOptions {
  /** Fixes the cluster's timeouts, delays and ids; 1 unless said. */
  readonly seed?: number | undefined;
  /** 1 to 9; 3 unless said. */
  readonly members?: number | undefined;
  /** One for each member; free ones unless said. */
  readonly ports?: readonly number[] | undefined;
  /** In PEM. The ports then take TLS as well; no client is asked for a certificate. */
  readonly tls?: { readonly cert: string; readonly key: string } | undefined;
  readonly release?: "3.7.4" | "3.4.23" | undefined;
  /** The text of a faults file. */
  readonly faults?: string | undefined;
  readonly onStrike?: (strike: Strike) => void;
}

export interface Strike {
  /** By the run's clock, which the page shows. */
  readonly seconds: number;
  readonly fault: string;
  /** Members by id, programs by name. */
  readonly struck: readonly string[];
}

export interface Etcd {
  /** `127.0.0.1:PORT` of n1, n2 … */
  readonly endpoints: string[];
  /** `ETCDCTL_ENDPOINTS`, `ETCD_ENDPOINTS` and `ETCD_URLS`, for a child process. */
  readonly env: Readonly<Record<string, string>>;
  /** Whom a majority follows. */
  readonly leader: string | null;
  /** Such as "crash the leader for 2s". It waits until that can be done, and rejects after `withinMs` (30,000). */
  strike(fault: string, withinMs?: number): Promise<Strike>;
  /** Such as "there is a leader". It rejects after `withinMs` (30,000). */
  until(fact: string, withinMs?: number): Promise<void>;
  /** Closes the ports. */
  stop(): Promise<Report>;
}

export interface Report {
  /** The rule that the cluster broke, in a sentence; null when all held. */
  readonly broken: string | null;
  readonly strikes: readonly Strike[];
  /** Lines of the faults whose moment never came. */
  readonly unstruck: readonly string[];
  /** Locks, and places in their lines, that were gone before their program let go. */
  readonly lost: readonly {
    readonly seconds: number;
    readonly name: string;
    readonly lock: string;
    readonly held: boolean;
  }[];
  /** The record took no more, and connections were closed from then on. */
  readonly isFull: boolean;
  readonly hash: string;
  /** What the page replays. It holds all that the programs sent, unless masked. Throws when no file can hold the run. */
  runFile(options?: { readonly masked?: boolean }): string;
  /** The same as an address of this page; null when it is too large for one. */
  link(page: string, options?: { readonly masked?: boolean }): string | null;
}

/** Resolves when the cluster has a leader. It runs in the calling thread, which must not block on it. */
export function startEtcd(options?: EtcdOptions): Promise<Etcd>;
