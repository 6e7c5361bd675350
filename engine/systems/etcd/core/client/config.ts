/** Client configuration, modelled on clientv3's Config. */
import { type Micros, MS, SECOND } from "../../../../base/units.ts";
import type { ProcessId } from "../../../../bus/command.ts";
import { type EtcdRelease, NEWEST } from "../releases.ts";

export interface EtcdClientConfig {
  readonly endpoints: readonly ProcessId[];
  /**
   * `round-robin` connects to every endpoint and rotates calls among them (clientv3 since 3.4). `pick-first` sends all
   * calls to the first endpoint that accepts a connection, until that connection is lost.
   */
  readonly balance: "round-robin" | "pick-first";
  /** The timeout for opening one connection. */
  readonly dialTimeout: Micros;
  /** Default time limit of a call, including retries. Null: no limit. */
  readonly requestTimeout: Micros | null;
  /** The delay between attempts to connect to an endpoint. It grows 1.6 times per failure, as in gRPC. */
  readonly backOffMin: Micros;
  readonly backOffMax: Micros;
  /** gRPC keepalive: ping after `time` of silence, and drop the connection without a reply within `timeout`. */
  readonly keepAlive: { readonly time: Micros; readonly timeout: Micros } | null;
  /** Fail instead of waiting if the member has no leader (WithRequireLeader). */
  readonly requireLeader: boolean;
  readonly user: { readonly name: string; readonly password: string } | null;
  /** A token obtained elsewhere, used instead of `user`. */
  readonly token?: string | null;
  /** Size limits per message. Without them, messages are not measured. */
  readonly bytesMax?: { readonly send: number; readonly receive: number };
  /**
   * The client library's release. Up to 3.4 it asks each endpoint for a token in order, and an unreachable endpoint
   * uses up the whole timeout (etcd issue 7012). Since 3.5 it makes one call through the balancer.
   */
  readonly release: EtcdRelease;
}

/** Creates a configuration with clientv3's and gRPC's defaults. */
export function etcdClientConfig(
  endpoints: readonly ProcessId[],
  given: Partial<Omit<EtcdClientConfig, "endpoints">> = {},
): EtcdClientConfig {
  return {
    endpoints,
    balance: "round-robin",
    dialTimeout: 20 * SECOND,
    requestTimeout: null,
    backOffMin: 1 * SECOND,
    backOffMax: 120 * SECOND,
    keepAlive: null,
    requireLeader: false,
    user: null,
    release: NEWEST,
    ...given,
  };
}

/** Maximum attempts per call, including the first (clientv3, defaultUnaryMaxRetries). */
export const ATTEMPTS_MAX = 100;
/** The delay after each round through a quorum of endpoints. The jitter is 10%. */
export const RETRY_WAIT: Micros = 25 * MS;
export const RETRY_JITTER: Micros = Math.floor(RETRY_WAIT / 10);
