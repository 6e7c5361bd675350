/** gRPC's client-side limits on message size. */
import { CODES, type EtcdError } from "../api/errors.ts";
import { type StreamMethod, STREAMS, UNARY, type UnaryMethod } from "../api/methods.ts";
import { type Descriptor, encodeGiven } from "../api/proto.ts";
import type { EtcdClientConfig } from "./config.ts";

const METHODS = { ...UNARY, ...STREAMS };
const ERROR_PREFIX = { send: "trying to send", receive: "grpc: received" };

/** Returns an error if the message exceeds the limit, and otherwise null. */
export function tooLarge(
  { bytesMax }: EtcdClientConfig,
  way: "send" | "receive",
  method: UnaryMethod | StreamMethod,
  body: object,
): EtcdError | null {
  if (bytesMax === undefined) return null;
  const { length } = encodeGiven(METHODS[method][way === "send" ? "request" : "response"] as Descriptor<object>, body);
  if (length <= bytesMax[way]) return null;
  return {
    code: CODES.ResourceExhausted,
    message: `${ERROR_PREFIX[way]} message larger than max (${length} vs. ${bytesMax[way]})`,
  };
}
