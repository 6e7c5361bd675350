/** etcd's metadata and options, for forms and links. */
import type { Micros } from "../../base/units.ts";
import type { SystemInfo } from "../contract/config.ts";
import { type EtcdRelease, NEWEST, RELEASES } from "./core/releases.ts";

export interface EtcdOptions {
  /** The release of the servers and of etcdctl. Default: the newest. */
  readonly release?: EtcdRelease;
  /** Bytes; --quota-backend-bytes. */
  readonly quotaBytes?: number;
  /** --max-request-bytes. */
  readonly maxRequestBytes?: number;
  /** --max-txn-ops. */
  readonly maxTxnOps?: number;
  /** The interval of progress notifications to idle watches that requested them. */
  readonly progressEvery?: Micros;
  /** How long an unused auth token stays valid. Default: 300 s. */
  readonly authTokenTtl?: Micros;
  readonly leaseCheckpoints?: boolean;
  /** Whether to add an interactive console, as the last client. */
  readonly console?: boolean;
  /** Whether to add the example services: a proxy, and three API servers that register under leases. */
  readonly services?: boolean;
  /** Whether to add the steady writer, which starts ten puts a second. */
  readonly writer?: boolean;
  /** Set if external clients connect. They reach n1, n2, … at these loopback ports. */
  readonly outside?: { readonly ports: readonly number[] };
}

declare module "../contract/config.ts" {
  interface ClusterConfig {
    /** etcd settings that differ from the defaults. */
    readonly etcd?: EtcdOptions;
  }
  interface LabSetup {
    /** Whether the leader checkpoints the remaining TTL of long leases to the other members. */
    readonly checkpoints?: boolean;
    /** Whether the steady writer runs beside the lock's clients. */
    readonly writer?: boolean;
    /** Whether there is one more machine, which can be started as a new member. */
    readonly hasSpare?: boolean;
    /** The older name of `release`. */
    readonly compat?: Compat;
  }
}

const COMPAT_RELEASES = { "3.4": "3.4.23", "3.5": NEWEST } as const satisfies Record<string, EtcdRelease>;
type Compat = keyof typeof COMPAT_RELEASES;

export const ABOUT_ETCD = {
  name: "etcd",
  releases: RELEASES,
  compatReleases: COMPAT_RELEASES,
  raft: { unchecked: [] },
  isDescribable: true,
  switches: ["checkpoints"],
  picture: { part: "etcd", suitsAnyLock: true },
} as const satisfies SystemInfo;
