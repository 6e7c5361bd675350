/** Describes etcd's client and peer messages for display. */
import { type Described, plain } from "../contract/describe.ts";
import type { CallInfo } from "../contract/system.ts";
import { leaseHex, memberHex } from "./core/api/ids.ts";
import type {
  LeaderResponse,
  LeaseKeepAliveRequest,
  LeaseKeepAliveResponse,
  WatchRequest,
  WatchResponse,
} from "./core/api/messages.ts";
import type { ClientFrame, RequestOf, ServerFrame } from "./core/api/methods.ts";
import type { EtcdPeerMessage, LeaseQuestion, LeaseReply } from "./core/member/peer-messages.ts";
import { callLabel } from "./core/member/requests.ts";
import { spanText } from "./core/mvcc/span.ts";
import { keyText } from "./key-text.ts";

type EtcdMessage = ClientFrame | ServerFrame | EtcdPeerMessage;

export function describeEtcd(data: unknown): Described {
  const message = data as EtcdMessage;
  // Stream messages are distinguished by their fields.
  switch (message.type) {
    case "call":
      return plain("request", 0, { request: message.call, value: callLabel(message.method, message.body) });
    case "open":
      return plain("request", 0, { request: message.call, value: message.method });
    case "send":
      return plain("request", 0, { request: message.call, value: sentLabel(message.body) });
    case "half-close":
    case "window":
    case "cancel":
      return plain("request", 0, { request: message.call, value: FRAMES[message.type] });
    case "message":
      return plain("response", 0, { request: message.call, value: messageLabel(message.body) });
    case "answer":
    case "end":
      return plain("response", 0, { request: message.call, value: "OK" });
    case "error":
      return plain("response", 0, { request: message.call, error: message.error.message });
    case "ping":
      return plain("request", 0, { value: "PING" });
    case "pong":
      return plain("response", 0, { value: "PING ACK" });
    case "goaway":
      return plain("response", 0, { value: "GOAWAY" });
    case "settings":
      return plain("response", 0, { value: "SETTINGS" });
    case "lease-ask":
      return plain("request", 0, { value: questionLabel(message.question) });
    case "lease-reply":
      return plain("response", 0, { value: replyLabel(message.reply) });
    case "promote-ask":
      return plain("request", 0, { value: `promote ${memberHex(message.id)}` });
    case "promote-reply":
      return plain("response", 0, { value: "promote" });
  }
}

/** The names of the HTTP/2 frames that gRPC uses for these. */
const FRAMES = { "half-close": "END_STREAM", window: "WINDOW_UPDATE", cancel: "RST_STREAM" } as const;

/** Only the leader tracks lease expiry, so other members forward these requests to it. */
function questionLabel(question: LeaseQuestion): string {
  return question.type === "renew"
    ? `keep-alive ${leaseHex(question.lease)}`
    : `time-to-live ${leaseHex(question.request.id)}`;
}

/** A member that is not the leader replies with null. */
function replyLabel(reply: LeaseReply | null): string {
  if (reply === null) return "not leader";
  if (reply.type === "renewed") return `keep-alive ${leaseHex(reply.lease)} ${reply.ttl} s`;
  return reply.type === "time-to-live" ? `time-to-live ${reply.response.ttl} s` : "error";
}

/** A request on a stream: watch k*, cancel 2, progress, keep-alive 7. */
function sentLabel(body: object): string {
  if ("createRequest" in body) {
    const { createRequest, cancelRequest } = body as WatchRequest;
    if (createRequest !== null) return `watch ${spanText(createRequest, keyText)}`;
    return cancelRequest === null ? "progress" : `cancel ${cancelRequest.watchId}`;
  }
  if ("id" in body) return `keep-alive ${leaseHex((body as LeaseKeepAliveRequest).id)}`;
  if ("name" in body) return `observe ${keyText((body as RequestOf<"Election/Observe">).name)}`;
  return "send";
}

/** A response of a stream: created, put k@5 +2, progress 9, keep-alive 7 10 s, leader k. */
function messageLabel(body: object): string {
  if ("events" in body) {
    const { created, canceled, events, header } = body as WatchResponse;
    if (canceled) return "cancelled";
    if (created) return "created";
    const [first] = events;
    if (first === undefined) return `progress ${header?.revision ?? 0}`;
    const more = events.length > 1 ? ` +${events.length - 1}` : "";
    return `${first.type.toLowerCase()} ${keyText(first.kv?.key ?? "")}@${first.kv?.modRevision ?? 0}${more}`;
  }
  if ("ttl" in body) {
    const { id, ttl } = body as LeaseKeepAliveResponse;
    return `keep-alive ${leaseHex(id)} ${ttl} s`;
  }
  if ("kv" in body) return `leader ${keyText((body as LeaderResponse).kv?.key ?? "")}`;
  return "remainingBytes" in body ? "snapshot" : "message";
}

export function callIn(data: unknown): CallInfo {
  const frame = data as ClientFrame | ServerFrame;
  return { name: nameOf(frame), number: "call" in frame ? frame.call : null };
}

function nameOf(frame: ClientFrame | ServerFrame): string {
  if ("method" in frame) return frame.method;
  if (frame.type !== "send") return frame.type;
  if (!("createRequest" in frame.body)) return "keep-alive";
  return frame.body.createRequest === null ? "watch" : "watch-create";
}
