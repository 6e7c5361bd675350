/**
 * Log commands and their sequence numbers.
 *
 * A real follower forwards writes to the leader over TCP, in order and without loss. Raft proposals can be lost,
 * duplicated or reordered. So each member numbers its proposals, the state machine accepts only each member's next
 * number, and the member re-proposes missing ones. Such a sequence is a "pipe". Like the TCP connection, it ends when
 * the leader changes.
 */
import { MalformedBytes, utf8Decode, utf8Encode } from "../../../base/bytes.ts";
import type { Micros } from "../../../base/units.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { Id } from "./acl.ts";
import type { MultiOp, SessionId, WriteCall } from "./api.ts";

/** Identifies a pipe. `era` numbers the pipes within one incarnation of a member. */
export interface Pipe {
  readonly incarnation: number;
  readonly era: number;
}

export type Body =
  | { readonly type: "open"; readonly timeout: Micros }
  /** A client reconnected. Consumes no zxid. */
  | { readonly type: "renew"; readonly session: SessionId; readonly password: string; readonly timeout: Micros }
  /** `ids`: the client's authenticated IDs, apart from its address. */
  | { readonly type: "write"; readonly session: SessionId; readonly call: WriteCall; readonly ids?: readonly Id[] }
  /** The leader found an empty container or an expired TTL node. */
  | { readonly type: "clean"; readonly path: string }
  | { readonly type: "close"; readonly session: SessionId; readonly why: "asked" | "expired" }
  /** A marker in the log that changes nothing. Consumes no zxid. */
  | { readonly type: "sync"; readonly session: SessionId; readonly path: string };

export interface ZkCommand extends Pipe {
  readonly member: ProcessId;
  /** The sequence number, starting at 1 in each pipe. */
  readonly number: number;
  /** The member's wall-clock time, in milliseconds. */
  readonly time: number;
  readonly body: Body;
}

export function encodeCommand(command: ZkCommand): Uint8Array {
  return utf8Encode(JSON.stringify(command));
}

export function decodeCommand(bytes: Uint8Array): ZkCommand {
  try {
    return JSON.parse(utf8Decode(bytes)) as ZkCommand;
  } catch {
    throw new MalformedBytes("not a ZooKeeper command");
  }
}

/** A short label for the log view. */
export function labelOf({ body }: ZkCommand): string {
  switch (body.type) {
    case "open":
      return "open session";
    case "renew":
      return `renew ${body.session}`;
    case "write":
      return callLabel(body.call);
    case "close":
      return body.why === "expired" ? `expire ${body.session}` : `close ${body.session}`;
    case "clean":
      return `clean ${body.path}`;
    case "sync":
      return `sync ${body.path}`;
  }
}

function callLabel(call: WriteCall): string {
  if (call.call === "setACL") return `setACL ${call.path}`;
  return call.call === "multi" ? `multi ${call.ops.map(opLabel).join(", ")}` : opLabel(call);
}

function opLabel(op: MultiOp): string {
  return op.call === "setData" ? `setData ${op.path} ${op.data}` : `${op.call} ${op.path}`;
}
