/**
 * A gRPC client for the calls that a real etcd's JSON gateway cannot make: the gateway accepts no further messages on a
 * watch stream, and in 3.4 has no path for HashKV.
 *
 * Messages are those of `engine/systems/etcd/core/api`. Each has a five-byte prefix: the compression flag (0) and the
 * length.
 */
import { type ClientHttp2Session, type ClientHttp2Stream, connect, type IncomingHttpHeaders } from "node:http2";
import { setTimeout as sleep } from "node:timers/promises";
import { CODES, type EtcdError } from "../../../engine/systems/etcd/core/api/errors.ts";
import { STREAMS, type StreamMethod, UNARY, type UnaryMethod } from "../../../engine/systems/etcd/core/api/methods.ts";
import { decode, type Descriptor, encode } from "../../../engine/systems/etcd/core/api/proto.ts";
import type { ProbeResult } from "./cluster.ts";

const HEAD = 5;

/** One call. Responses are buffered until they are read. */
export class GrpcStream {
  readonly got: object[] = [];
  ended = false;
  error: EtcdError | null = null;
  /** When the last data arrived, in milliseconds. */
  receivedAt = Date.now();
  readonly #session: ClientHttp2Session;
  readonly #stream: ClientHttp2Stream;
  readonly #request: Descriptor<object>;
  readonly #response: Descriptor<object>;
  #buffer = Buffer.alloc(0);

  constructor(url: string, method: UnaryMethod | StreamMethod, token: string | null) {
    const { request, response } = { ...UNARY, ...STREAMS }[method];
    this.#request = request;
    this.#response = response;
    this.#session = connect(url);
    this.#session.on("error", () => (this.ended = true));
    const head = {
      ":method": "POST",
      ":path": `/etcdserverpb.${method}`,
      te: "trailers",
      ...(token !== null && { token }),
    };
    this.#stream = this.#session.request({ ...head, "content-type": "application/grpc" });
    this.#stream.on("data", (data: Buffer) => this.#read(data));
    // A call that fails at once has its status in the headers.
    this.#stream.on("response", (headers) => this.#status(headers));
    this.#stream.on("trailers", (headers) => this.#status(headers));
    this.#stream.on("error", () => (this.ended = true));
    this.#stream.on("close", () => (this.ended = true));
  }

  send(message: object): void {
    const body = encode(this.#request, message);
    const head = Buffer.alloc(HEAD);
    head.writeUInt32BE(body.length, 1);
    this.#stream.write(Buffer.concat([head, body]));
  }

  halfClose(): void {
    this.#stream.end();
  }

  close(): void {
    this.#stream.close();
    this.#session.destroy();
  }

  #status({ "grpc-status": code, "grpc-message": message }: IncomingHttpHeaders): void {
    if (code === undefined || code === "0") return;
    this.error = { code: Number(code), message: decodeURIComponent(String(message ?? "")) };
  }

  #read(data: Buffer): void {
    this.receivedAt = Date.now();
    this.#buffer = Buffer.concat([this.#buffer, data]);
    while (this.#buffer.length >= HEAD && this.#buffer.length >= HEAD + this.#buffer.readUInt32BE(1)) {
      const end = HEAD + this.#buffer.readUInt32BE(1);
      this.got.push(decode(this.#response, this.#buffer.subarray(HEAD, end)));
      this.#buffer = this.#buffer.subarray(end);
    }
  }
}

export async function callByGrpc(
  url: string,
  method: UnaryMethod,
  message: object,
  token: string | null,
): Promise<ProbeResult> {
  const stream = new GrpcStream(url, method, token);
  stream.send(message);
  stream.halfClose();
  while (!stream.ended) await sleep(2);
  stream.close();
  const [body] = stream.got;
  if (body !== undefined) return { body };
  return { error: stream.error ?? { code: CODES.Unavailable, message: "no answer came" } };
}
