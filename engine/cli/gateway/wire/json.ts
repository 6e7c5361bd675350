/** etcd's JSON gateway. As there, a request is turned into protobuf and goes the way of any other. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { type Bytes, fromArray, toArray } from "../../../etcd/api/bytes.ts";
import { CODES, type EtcdError } from "../../../etcd/api/errors.ts";
import { type AnyMethod, isStream, METHODS } from "../../../etcd/api/methods.ts";
import { decode, encode } from "../../../etcd/api/proto.ts";
import { rulesOf } from "../../../etcd/releases.ts";
import { MESSAGE_BYTES_MAX } from "../../../sim/commands/outside.ts";
import { httpStatus, STREAM_PATHS, unaryAt } from "../../etcd/gateway.ts";
import * as jsonpb from "../../etcd/json.ts";
import { JsonProblem } from "../../etcd/json-text.ts";
import * as protojson from "../../etcd/protojson.ts";
import { gatewayOf } from "../../etcd/release.ts";
import type { Caller, Line } from "../line.ts";
import { tooLarge } from "./grpc-messages.ts";

/** The largest message in base64, with room. */
const BODY_BYTES_MAX = 2 * MESSAGE_BYTES_MAX;
const MESSAGES_MAX = 10_000;

export async function serveJson(
  line: Line,
  path: string,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  response.setHeader("content-type", "application/json");
  const method = unaryAt(path, rulesOf(line.release)) ?? STREAM_PATHS[path.replace("/v3beta/", "/v3/")];
  if (method === undefined) return fail(line, response, { code: CODES.NotFound, message: "Not Found" });
  if (request.method !== "POST")
    return fail(line, response, { code: CODES.Unimplemented, message: "Method Not Allowed" });
  const body = await bodyOf(line, request);
  while (line.isCrowded) await new Promise<void>((resolve) => line.whenFree(resolve));
  const messages = typeof body === "string" ? messagesIn(body, method, gatewayOf(line.release)) : body;
  if ("code" in messages) return fail(line, response, messages);
  const { authorization, "grpc-metadata-token": token, "grpc-metadata-hasleader": hasLeader } = request.headers;
  const metadata = { token: authorization ?? token?.toString() ?? null, hasLeader: hasLeader === "true" };
  const call = line.call(
    method,
    metadata,
    isStream(method) ? null : (messages[0] ?? ""),
    callerOf(line, method, response),
  );
  response.on("close", call.cancel);
  if (!isStream(method)) return;
  messages.forEach(call.send);
  call.halfClose();
}

/** All is read, so that the client listens; no more is kept than may be. */
async function bodyOf(line: Line, request: IncomingMessage): Promise<string | EtcdError> {
  let [text, length] = ["", 0];
  for await (const chunk of request.setEncoding("utf8") as AsyncIterable<string>) {
    length += chunk.length;
    if (length > BODY_BYTES_MAX) continue;
    text += chunk;
    line.hold(chunk.length);
  }
  line.hold(-text.length);
  return length > BODY_BYTES_MAX ? tooLarge(length) : text;
}

function messagesIn(text: string, method: AnyMethod, gateway: 1 | 2): readonly Bytes[] | EtcdError {
  const { request } = METHODS[method];
  const reader = gateway === 1 ? jsonpb : protojson;
  const takesMany = method === "Watch/Watch" || method === "Lease/LeaseKeepAlive";
  try {
    const values = takesMany ? reader.readMessages(request, text) : [reader.readMessage(request, text)];
    if (values.length > MESSAGES_MAX) throw new JsonProblem("too many messages in one request");
    const messages = values.map((value) => fromArray(encode(request, value)));
    const large = messages.find(({ length }) => length > MESSAGE_BYTES_MAX);
    return large === undefined ? messages : tooLarge(large.length);
  } catch (error) {
    if (error instanceof JsonProblem) return { code: CODES.InvalidArgument, message: error.message };
    if (error instanceof RangeError) return { code: CODES.InvalidArgument, message: "exceeded max depth" };
    throw error;
  }
}

function callerOf(line: Line, method: AnyMethod, response: ServerResponse): Caller {
  const { response: kind } = METHODS[method];
  return {
    message(bytes, taken) {
      const result = jsonpb.writeMessage(kind, decode(kind, toArray(bytes)) as object);
      const text = isStream(method) ? `${JSON.stringify({ result })}\n` : JSON.stringify(result);
      if (!isStream(method)) response.setHeader("content-length", Buffer.byteLength(text));
      line.hold(text.length);
      response.write(text, () => {
        line.hold(-text.length);
        taken();
      });
    },
    end(error) {
      if (error === null) response.end();
      else if (response.headersSent) response.end(`${JSON.stringify({ error })}\n`);
      else fail(line, response, error);
    },
  };
}

function fail({ release }: Line, response: ServerResponse, error: EtcdError): void {
  const gateway = gatewayOf(release);
  response.statusCode = httpStatus(error, gateway);
  response.end(JSON.stringify(gateway === 1 ? { error: error.message, ...error } : error));
}
