/**
 * Messages on Redis connections: RESP2 as plain data, and the replication stream.
 *
 * As in Redis, a replication offset grows by the RESP length of each command.
 */
import type { ProcessId } from "../../../sim/command.ts";
import type { RedisReply } from "./reply.ts";
import type { RedisValue } from "./values.ts";

/** From a client. `n` comes back with the answer. Args are byte strings. */
export interface ClientCommand {
  readonly type: "cmd";
  readonly n: number;
  readonly args: readonly string[];
}

/** Words; an invalidation ends in a list of keys, or in null for all. */
export type Push = readonly (string | readonly string[] | null)[];

/** From a server to a client. */
export type RedisServerMessage =
  | { readonly type: "reply"; readonly n: number; readonly reply: RedisReply }
  /** `message`, `pmessage`; and further answers to a SUBSCRIBE of several channels. */
  | { readonly type: "push"; readonly message: Push };

/** One stretch of the stream: commands that belong together. */
export interface StreamPart {
  /** The offset before it. */
  readonly from: number;
  readonly to: number;
  readonly commands: readonly (readonly string[])[];
}

export interface SnapshotEntry {
  readonly db: number;
  readonly key: string;
  readonly value: RedisValue;
  readonly expireAt: number | null;
}

/** From a replica to its primary. */
export type ReplicaMessage =
  | { readonly type: "psync"; readonly replica: ProcessId; readonly replid: string | null; readonly offset: number }
  /** `synced`: how far its append-only file is on its disk, if it has one. */
  | { readonly type: "ack"; readonly offset: number; readonly synced?: number };

/** From a primary to its replica. */
export type PrimaryMessage =
  | {
      readonly type: "fullresync";
      readonly replid: string;
      readonly offset: number;
      readonly entries: readonly SnapshotEntry[];
      /** The commands that load its functions. */
      readonly libraries: readonly (readonly string[])[];
    }
  | { readonly type: "continue"; readonly replid: string }
  | { readonly type: "stream"; readonly part: StreamPart }
  /** The server is a replica whose own link is down. Retry later. */
  | { readonly type: "not-now" };
