/**
 * Configuration of an etcd member: the equivalents of its flags, and the mapping between simulated nodes and etcd's
 * names and URLs.
 */
import { type Micros, MS, SECOND } from "../../../../base/units.ts";
import type { NodeId } from "../../../../raft/types.ts";
import type { MemberId } from "../api/ids.ts";
import { Member } from "../api/messages.ts";
import { create } from "../api/proto.ts";
import { type ClusterMember, memberIdOf } from "../cluster/membership.ts";
import type { EtcdRelease } from "../releases.ts";

export interface EtcdMemberConfig {
  readonly release: EtcdRelease;
  /** The minimum election timeout, from which many of etcd's other timeouts are derived. */
  readonly electionTimeout: Micros;
  /** etcd's heartbeat interval. With a timing profile it is a tenth of the election timeout, as by default in etcd. */
  readonly tick: Micros;
  /**
   * The length of a second in etcd's fixed waits. A timing profile shrinks them with its election timeout, so that a
   * fast cluster stays in proportion. With free timers, they are etcd's own.
   */
  readonly second: Micros;
  readonly quotaBytes: number;
  readonly maxRequestBytes: number;
  readonly maxTxnOps: number;
  /** Whether remaining lease TTLs are checkpointed through the log. Off, as in etcd before 3.6. */
  readonly leaseCheckpoints: boolean;
  /** The interval of watch progress notifications. */
  readonly progressEvery: Micros;
  /** How long an unused simple token stays valid (etcd's --auth-token-ttl). */
  readonly authTokenTtl: Micros;
  /** The initial cluster members. */
  readonly members: readonly ClusterMember[];
  /** Maps a peer's `host:port` to its node. Other addresses have no process. */
  readonly addresses: Readonly<Record<string, NodeId>>;
  /** The name and client URLs that each node publishes after joining. */
  readonly names: Readonly<Record<string, { readonly name: string; readonly clientUrls: readonly string[] }>>;
}

/** etcd's ReqTimeout. */
export function requestTimeout({ second, electionTimeout }: EtcdMemberConfig): Micros {
  return 5 * second + 2 * electionTimeout;
}

/** etcd's PeerDialTimeout. */
export function dialTimeout({ second, electionTimeout }: EtcdMemberConfig): Micros {
  return second + electionTimeout;
}

/** etcd sleeps 50 ms between attempts to reach the leader. */
export function forwardRetryInterval({ second }: EtcdMemberConfig): Micros {
  return Math.ceil(second / 20);
}

/** The minimum lease TTL, in seconds: 1.5 election timeouts, rounded up. */
export function minLeaseTtl({ electionTimeout }: EtcdMemberConfig): number {
  return Math.ceil((3 * electionTimeout) / (2 * SECOND));
}

export const DEFAULT_QUOTA_BYTES = 2 * 1024 * 1024 * 1024;
/** The interval at which the backend commits pending writes (defaultBatchInterval). */
export const BATCH_INTERVAL: Micros = 100 * MS;
export const PROGRESS_EVERY: Micros = 600 * SECOND;
export const AUTH_TOKEN_TTL: Micros = 300 * SECOND;

const CLUSTER_TOKEN = "lockstep";

/** The default member for a node: n1 has the URLs http://n1:2380 and http://n1:2379. */
export function memberOf(node: NodeId): ClusterMember {
  return memberAt(node, node, `http://${node}:2380`, `http://${node}:2379`);
}

export function memberAt(node: NodeId, name: string, peerUrl: string, clientUrl: string): ClusterMember {
  const id = memberIdOf([peerUrl], CLUSTER_TOKEN);
  return { ...create(Member, { id, name, peerUrls: [peerUrl], clientUrls: [clientUrl] }), node };
}

/** The ID of a joining member. It includes the time, so adding the same URLs again creates a different member. */
export function joiningId(peerUrls: readonly string[], at: Micros): MemberId {
  return memberIdOf(peerUrls, `${CLUSTER_TOKEN}${at}`);
}

/** Resolves a peer URL to its node. An unknown URL gets an ID that no process has. */
export function nodeAt(peerUrl: string, id: MemberId, { addresses }: EtcdMemberConfig): NodeId {
  const host = /^https?:\/\/([^/]+)/u.exec(peerUrl)?.[1] ?? peerUrl;
  return addresses[host] ?? (`m${id}` as NodeId);
}

/** Whether the list is empty or has a URL that etcd rejects. */
export function badUrls(urls: readonly string[]): boolean {
  return urls.length === 0 || urls.some((url) => !/^https?:\/\/[^\s/:?#]+:\d{1,5}$/u.test(url.trim()));
}
