/**
 * Serves etcd's JSON gateway over HTTP. As in etcd, a request is converted to protobuf and handled like a gRPC call.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import type { EtcdError } from "../../systems/etcd/core/api/errors.ts";
import { type AnyMethod, isStream } from "../../systems/etcd/core/api/methods.ts";
import type { ResponseSink, ClientConnection } from "../client-connection.ts";
import { tooLarge } from "./grpc-messages.ts";
import {
  bodyLimit,
  callFailure,
  type Failure,
  JSON_TYPE,
  methodAt,
  requestFailure,
  requestsIn,
  responseText,
  routingFailure,
} from "./json-messages.ts";
import { tokenIn } from "./token.ts";

export async function serveJson(
  connection: ClientConnection,
  path: string,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const { release } = connection;
  response.setHeader("content-type", JSON_TYPE);
  const method = methodAt(path, release);
  if (method === undefined) return fail(response, routingFailure(404, release));
  if (request.method !== "POST") return fail(response, routingFailure(405, release));
  const body = await bodyOf(connection, request);
  while (connection.isBackpressured) await new Promise<void>((resolve) => connection.onceDrained(resolve));
  const messages = typeof body === "string" ? requestsIn(body, method, connection) : body;
  if ("code" in messages) return fail(response, requestFailure(messages, release));
  const { authorization, "grpc-metadata-token": token, "grpc-metadata-hasleader": hasLeader } = request.headers;
  const metadata = { token: tokenIn(authorization ?? token?.toString(), release), hasLeader: hasLeader === "true" };
  const call = connection.call(
    method,
    metadata,
    isStream(method) ? null : (messages[0] ?? ""),
    sinkOf(connection, method, response),
  );
  response.on("close", call.cancel);
  if (!isStream(method)) return;
  messages.forEach(call.send);
  call.halfClose();
}

/** Drains an oversized body without buffering it, so that the client goes on to read the error response. */
async function bodyOf(connection: ClientConnection, request: IncomingMessage): Promise<string | EtcdError> {
  const limit = bodyLimit(connection.messageBytesMax);
  let [text, length] = ["", 0];
  for await (const chunk of request.setEncoding("utf8") as AsyncIterable<string>) {
    length += chunk.length;
    if (length > limit) continue;
    text += chunk;
    connection.trackBuffered(chunk.length);
  }
  connection.trackBuffered(-text.length);
  return length > limit ? tooLarge(length, connection.messageBytesMax) : text;
}

function sinkOf(connection: ClientConnection, method: AnyMethod, response: ServerResponse): ResponseSink {
  return {
    message(bytes, taken) {
      const text = responseText(method, bytes);
      if (!isStream(method)) response.setHeader("content-length", Buffer.byteLength(text));
      connection.trackBuffered(text.length);
      response.write(text, () => {
        connection.trackBuffered(-text.length);
        taken();
      });
    },
    end(error) {
      if (error === null) response.end();
      else fail(response, callFailure(method, error, connection.release));
    },
  };
}

function fail(response: ServerResponse, { status, type, body }: Failure): void {
  if (!response.headersSent) response.setHeader("content-type", type).statusCode = status;
  response.end(body);
}
