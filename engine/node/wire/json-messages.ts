/** Request and response bodies of etcd's JSON gateway, shared by HTTP and WebSocket. */
import { STATUS_CODES } from "node:http";
import type { ClientConnection } from "../client-connection.ts";
import { type Bytes, fromArray, toArray } from "../../systems/etcd/core/api/bytes.ts";
import { CODES, type EtcdError } from "../../systems/etcd/core/api/errors.ts";
import { type AnyMethod, isStream, METHODS } from "../../systems/etcd/core/api/methods.ts";
import { decode, encode } from "../../systems/etcd/core/api/proto.ts";
import { type EtcdRelease, rulesOf } from "../../systems/etcd/core/releases.ts";
import * as jsonpb from "../json/codec.ts";
import * as protojson from "../json/protojson.ts";
import { httpStatus, STREAM_PATHS, unaryAt } from "../json/routes.ts";
import { JsonProblem } from "../json/text.ts";
import { gatewayOf } from "../release.ts";
import { tooLarge } from "./grpc-messages.ts";

/** Fits the largest message in base64, with headroom. */
export const bodyLimit = (messageBytesMax: number): number => 2 * messageBytesMax;
const MESSAGES_MAX = 10_000;

export interface Failure {
  readonly status: number;
  readonly type: string;
  readonly body: string;
}

export const JSON_TYPE = "application/json";
export const TEXT_TYPE = "text/plain; charset=utf-8";

export function isGatewayPath(path: string): boolean {
  return /^\/v3(?:beta)?\//.test(path);
}

export function methodAt(path: string, release: EtcdRelease): AnyMethod | undefined {
  return unaryAt(path, rulesOf(release)) ?? STREAM_PATHS[path.replace("/v3beta/", "/v3/")];
}

export function takesManyRequests(method: AnyMethod): boolean {
  return method === "Watch/Watch" || method === "Lease/LeaseKeepAlive";
}

export function requestsIn(
  text: string,
  method: AnyMethod,
  { release, messageBytesMax }: ClientConnection,
): readonly Bytes[] | EtcdError {
  const { request } = METHODS[method];
  const reader = gatewayOf(release) === 1 ? jsonpb : protojson;
  try {
    const values = takesManyRequests(method) ? reader.readMessages(request, text) : [reader.readMessage(request, text)];
    if (values.length > MESSAGES_MAX) throw new JsonProblem("too many messages in one request");
    const messages = values.map((value) => fromArray(encode(request, value)));
    const large = messages.find(({ length }) => length > messageBytesMax);
    return large === undefined ? messages : tooLarge(large.length, messageBytesMax);
  } catch (error) {
    if (error instanceof JsonProblem) return { code: CODES.InvalidArgument, message: error.message };
    if (error instanceof RangeError) return { code: CODES.InvalidArgument, message: "exceeded max depth" };
    throw error;
  }
}

export function responseText(method: AnyMethod, bytes: Bytes): string {
  const { response } = METHODS[method];
  const result = jsonpb.writeMessage(response, decode(response, toArray(bytes)) as object);
  return isStream(method) ? `${JSON.stringify({ result })}\n` : JSON.stringify(result);
}

/** The error response for a unary call, or for a request that could not be read. */
export function requestFailure(error: EtcdError, release: EtcdRelease): Failure {
  const gateway = gatewayOf(release);
  const body = JSON.stringify(gateway === 1 ? { error: error.message, ...error } : error);
  return { status: httpStatus(error, gateway), type: JSON_TYPE, body };
}

/** A stream's error is one more chunk of the stream, even if it is the first. */
export function callFailure(method: AnyMethod, error: EtcdError, release: EtcdRelease): Failure {
  if (!isStream(method)) return requestFailure(error, release);
  const gateway = gatewayOf(release);
  const status = httpStatus(error, gateway);
  const old = { grpc_code: error.code, http_code: status, message: error.message, http_status: STATUS_CODES[status] };
  return {
    status,
    type: JSON_TYPE,
    body: gateway === 1 ? JSON.stringify({ error: old }) : `${JSON.stringify({ error })}\n`,
  };
}

/** For a path without a call (404), or an HTTP method other than POST (405). */
export function routingFailure(status: 404 | 405, release: EtcdRelease): Failure {
  const message = STATUS_CODES[status] ?? "";
  if (gatewayOf(release) === 1) return { status, type: TEXT_TYPE, body: `${message}\n` };
  return requestFailure({ code: status === 404 ? CODES.NotFound : CODES.Unimplemented, message }, release);
}
