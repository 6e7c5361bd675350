/** The gRPC frames of `etcd3`: validated, converted, and with the flow control that HTTP/2 would supply. */
import * as v from "valibot";
import { present } from "../../base/assert.ts";
import { watchBytes, WINDOW_UPDATE_BYTES } from "../../systems/etcd/core/api/flow.ts";
import type { WatchResponse } from "../../systems/etcd/core/api/messages.ts";
import {
  type AnyMethod,
  METHODS,
  type ServerFrame,
  STREAMS,
  UNARY,
  withoutService,
} from "../../systems/etcd/core/api/methods.ts";
import { Id } from "../effects.ts";
import { fromEngine, toEngine } from "./etcd-messages.ts";
import type { Wire } from "./wire.ts";

const Body = v.record(v.string(), v.unknown());
const metadata = v.object({ token: v.nullable(v.string()), hasLeader: v.boolean() });
const oneOf = (methods: object) => v.picklist(Object.keys(methods) as AnyMethod[]);

const Frame = v.variant("type", [
  v.object({ type: v.literal("call"), call: Id, method: oneOf(UNARY), metadata, body: Body }),
  v.object({ type: v.literal("open"), call: Id, method: oneOf(STREAMS), metadata }),
  v.object({ type: v.literal("send"), call: Id, body: Body }),
  v.object({ type: v.picklist(["half-close", "cancel"]), call: Id }),
]);

/** The calls in progress, each with the bytes for which it has not returned credit. */
type Calls = Readonly<Record<number, { readonly method: AnyMethod; readonly consumed: number }>>;

function without(calls: Calls, call: number): Calls {
  const { [call]: _, ...rest } = calls;
  return rest;
}

export const ETCD_WIRE: Wire<Calls> = {
  blank: {},

  outgoing(data, calls) {
    const frame = v.parse(Frame, data);
    const { type, call } = frame;
    const isNew = "method" in frame;
    if (isNew === call in calls) throw new RangeError(`call ${call} is ${isNew ? "already" : "not"} in progress`);
    const method = isNew ? frame.method : present(calls[call], "the call").method;
    if (type === "cancel") return { frame, cancels: call, memory: without(calls, call) };
    if (!isNew && method in UNARY) throw new RangeError(`${method} is no stream`);
    const memory = isNew ? { ...calls, [call]: { method, consumed: 0 } } : calls;
    if (!("body" in frame)) return { frame, memory };
    const body = toEngine(METHODS[method].request, frame.body);
    return { frame: { ...frame, body }, request: { name: withoutService(method), call }, memory };
  },

  incoming(received, calls) {
    const frame = received as ServerFrame;
    const known = "call" in frame ? calls[frame.call] : undefined;
    if (known === undefined || !("call" in frame)) return { memory: calls };
    const { call } = frame;
    const { method } = known;
    const data = "body" in frame ? { ...frame, body: fromEngine(METHODS[method].response, { ...frame.body }) } : frame;
    if (frame.type !== "message") return { data, answers: call, memory: without(calls, call) };
    const bytes = method === "Watch/Watch" ? known.consumed + watchBytes(frame.body as WatchResponse) : 0;
    const isDue = bytes >= WINDOW_UPDATE_BYTES;
    const memory = { ...calls, [call]: { method, consumed: isDue ? 0 : bytes } };
    return { data, answers: call, ...(isDue && { response: { type: "window", call, bytes } }), memory };
  },
};
