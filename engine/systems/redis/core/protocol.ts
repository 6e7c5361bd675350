/**
 * Messages on Redis connections: RESP2 as plain data, and the replication stream.
 *
 * As in Redis, a replication offset grows by the RESP length of each command.
 */
import type { ProcessId } from "../../../bus/command.ts";
import type { RedisReply } from "./reply.ts";
import type { RedisValue } from "./values.ts";

/** A client's command. The reply echoes `n`. The arguments are byte strings. */
export interface ClientCommand {
  readonly type: "cmd";
  readonly n: number;
  readonly args: readonly string[];
}

/** The elements of a push message. An invalidation ends with a list of keys, or with null for all keys. */
export type Push = readonly (string | readonly string[] | null)[];

/** From a server to a client. */
export type RedisServerMessage =
  | { readonly type: "reply"; readonly n: number; readonly reply: RedisReply }
  /** A Pub/Sub `message` or `pmessage`, or an additional reply to a SUBSCRIBE with several channels. */
  | { readonly type: "push"; readonly message: Push };

/** A segment of the replication stream: commands that are propagated together. */
export interface StreamPart {
  /** The replication offset at the start of the segment. */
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
  /** `synced` is the offset fsynced to the replica's append-only file, if it has one. */
  | { readonly type: "ack"; readonly offset: number; readonly synced?: number };

/** From a primary to its replica. */
export type PrimaryMessage =
  | {
      readonly type: "fullresync";
      readonly replid: string;
      readonly offset: number;
      readonly entries: readonly SnapshotEntry[];
      /** The FUNCTION LOAD commands that recreate the primary's function libraries. */
      readonly libraries: readonly (readonly string[])[];
    }
  | { readonly type: "continue"; readonly replid: string }
  | { readonly type: "stream"; readonly part: StreamPart }
  /** The server is a replica whose own link is down. Retry later. */
  | { readonly type: "not-now" };
