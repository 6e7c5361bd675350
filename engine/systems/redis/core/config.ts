/** The configuration of a Redis server process. */
import type { ProcessId } from "../../../bus/command.ts";

/** A server's address. `host` and `port` are the arguments that REPLICAOF takes to reach it. */
export interface RedisPeer {
  readonly id: ProcessId;
  readonly host: string;
  readonly port: number;
}

export interface RedisServerConfig {
  /** One of `RELEASES`, or the version of a real server to compare with. Default: the newest release */
  readonly release?: string;
  /** The primary to replicate from at startup, or null to start as a primary. */
  readonly replicaOf: ProcessId | null;
  readonly peers: readonly RedisPeer[];
  /** Command-line options, such as `--appendonly yes --hz 100`. */
  readonly options: readonly string[];
}
