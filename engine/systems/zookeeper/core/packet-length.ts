/** The wire size of requests, which a server limits with `jute.maxbuffer`. */
import { utf8Length } from "../../../base/bytes.ts";
import { OPEN_ACL } from "./acl.ts";
import type { MultiOp, ZkCall } from "./api.ts";

/** ZooKeeper's own limit, just under 1 MiB. */
export const PACKET_MAX = 0xfffff;

const INT = 4;
/** The request's number and its kind. */
const HEAD = 2 * INT;
/** Before each part of a transaction, and after the last. */
const PART_HEAD = 2 * INT + 1;

const textLength = (value: string): number => INT + utf8Length(value);

/** Of writes; whatever else a client asks is short. */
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
  // Behind the path and the data stands a number: the mode, or the version.
  const length = textLength(op.path) + INT;
  if (!("data" in op)) return length;
  const acl = "mode" in op ? (op.acl ?? OPEN_ACL) : null;
  const entries = acl?.reduce((sum, { scheme, id }) => sum + INT + textLength(scheme) + textLength(id), INT) ?? 0;
  return length + textLength(op.data) + entries;
}
