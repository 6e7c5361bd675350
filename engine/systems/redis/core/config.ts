/** The configuration of a Redis server process. */
import type { ProcessId } from "../../../sim/command.ts";

/** A server that others may name. `host` and `port` are what REPLICAOF is given. */
export interface RedisPeer {
  readonly id: ProcessId;
  readonly host: string;
  readonly port: number;
}

export interface RedisServerConfig {
  /** One of `RELEASES`, or that of a real server to compare with. Left out: the newest. */
  readonly release?: string;
  /** Whom it follows from the start; null: it is a primary. */
  readonly replicaOf: ProcessId | null;
  readonly peers: readonly RedisPeer[];
  /** As on a command line: `--appendonly yes --hz 100`. */
  readonly options: readonly string[];
}
