/** What forms and links know of etcd. */
import type { Micros } from "../../base/units.ts";
import { NEWEST, type Release, RELEASES } from "./core/releases.ts";
import type { About } from "../contract/config.ts";

export interface EtcdOptions {
  /** Of servers and console; the newest when left out. */
  readonly release?: Release;
  /** Bytes; --quota-backend-bytes. */
  readonly quotaBytes?: number;
  /** How often quiet watches are told of progress, if they asked for it. */
  readonly progressEvery?: Micros;
  /** How long a token holds without being used; 300 s when left out. */
  readonly authTokenTtl?: Micros;
  readonly leaseCheckpoints?: boolean;
  /** Whether a person's console stands beside the clients; it is the last of them. */
  readonly console?: boolean;
  /** Real programs take part. They reach n1, n2 … at these ports of loopback. */
  readonly outside?: { readonly ports: readonly number[] };
}

declare module "../contract/config.ts" {
  interface ClusterConfig {
    /** How etcd is set up, where it is not as usual. */
    readonly etcd?: EtcdOptions;
  }
  interface LabSetup {
    /** Whether the leader tells the others what is left of long leases. */
    readonly checkpoints?: boolean;
    /** The older name of `release`. */
    readonly compat?: Compat;
  }
}

const COMPAT_RELEASES = { "3.4": "3.4.23", "3.5": NEWEST } as const satisfies Record<string, Release>;
type Compat = keyof typeof COMPAT_RELEASES;

export const ABOUT_ETCD = {
  name: "etcd",
  releases: RELEASES,
  compatReleases: COMPAT_RELEASES,
  raft: { unchecked: [] },
  switches: ["checkpoints"],
} as const satisfies About;
