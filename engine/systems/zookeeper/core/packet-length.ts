/** The wire size of requests, which a server limits with `jute.maxbuffer`. */
import { utf8Length } from "../../../base/bytes.ts";
import { OPEN_ACL } from "./acl.ts";
import type { MultiOp, ZkCall } from "./api.ts";

/** ZooKeeper's own limit, just under 1 MiB. */
export const PACKET_MAX = 0xfffff;

const INT = 4;
/** The request header: its xid and opcode. */
const HEAD = 2 * INT;
/** The header before each operation of a multi, and after the last one. */
const PART_HEAD = 2 * INT + 1;

const textLength = (value: string): number => INT + utf8Length(value);

/** A request's size in bytes. Only writes are measured, because other requests are short. */
export function requestLength(call: ZkCall): number {
  switch (call.call) {
    case "multi":
      return call.ops.reduce((sum, op) => sum + PART_HEAD + opLength(op), HEAD + PART_HEAD);
    case "create":
    case "create2":
    case "setData":
    case "delete":
    case "check":
      return HEAD + opLength(call);
    default:
      return HEAD;
  }
}

function opLength(op: MultiOp): number {
  // An integer follows the path and data: the create mode, or the version.
  const length = textLength(op.path) + INT;
  if (!("data" in op)) return length;
  const acl = "mode" in op ? (op.acl ?? OPEN_ACL) : null;
  const entries = acl?.reduce((sum, { scheme, id }) => sum + INT + textLength(scheme) + textLength(id), INT) ?? 0;
  return length + textLength(op.data) + entries;
}
