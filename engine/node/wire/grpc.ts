/** Serves one gRPC call by relaying its messages, undecoded, between an HTTP/2 stream and the simulation. */
import { clearTimeout, setTimeout } from "node:timers";
import { type Bytes, fromText } from "../../systems/etcd/core/api/bytes.ts";
import { CODES, type EtcdError } from "../../systems/etcd/core/api/errors.ts";
import { type AnyMethod, isStream, METHODS } from "../../systems/etcd/core/api/methods.ts";
import type { RpcCall, ResponseSink, ClientConnection } from "../client-connection.ts";
import { ENCODINGS, frameMessage, MessageReader } from "./grpc-messages.ts";
import type { Http2Headers, StreamHandler } from "./http2.ts";
import type { ResponseWriter } from "./replies.ts";
import { tokenIn } from "./token.ts";

const PACKAGES: Readonly<Record<string, string>> = { Lock: "v3lockpb", Election: "v3electionpb" };
const PATHS = new Map<string, AnyMethod | "health" | "watch-health">([
  ...(Object.keys(METHODS) as AnyMethod[]).map((method) => [pathOf(method), method] as const),
  ["/grpc.health.v1.Health/Check", "health"],
  ["/grpc.health.v1.Health/Watch", "watch-health"],
]);
/** Encoded HealthCheckResponse messages. */
const [SERVING, SERVICE_UNKNOWN] = ["\x08\x01", "\x08\x03"];
const HEAD = { ":status": "200", "content-type": "application/grpc", "grpc-accept-encoding": ENCODINGS.join() };
const UNIT_MS: Readonly<Record<string, number>> = { H: 3_600_000, M: 60_000, S: 1_000, m: 1, u: 1e-3, n: 1e-6 };
const TIMER_MS_MAX = 2 ** 31 - 1;
const ERROR_BYTES_MAX = 2_000;

export function pathOf(method: AnyMethod): string {
  return `/${PACKAGES[method.slice(0, method.indexOf("/"))] ?? "etcdserverpb"}.${method}`;
}

export class GrpcCall implements StreamHandler {
  readonly #connection: ClientConnection;
  readonly #reply: ResponseWriter;
  readonly #reader: MessageReader;
  /** The handler for the next request message; null when no more are accepted. */
  #onMessage: ((message: Bytes) => void) | null = null;
  #call: RpcCall | null = null;
  #deadline: NodeJS.Timeout | undefined;
  #bufferedBytes = 0;
  #state: "new" | "answering" | "finished" = "new";
  readonly #sink: ResponseSink = {
    message: (bytes, taken) => {
      if (this.#state === "finished") return;
      if (this.#state === "new") this.#reply.head(HEAD);
      this.#state = "answering";
      this.#reply.data(frameMessage(bytes), taken);
    },
    end: (error) => this.#finish(error),
  };

  constructor(connection: ClientConnection, headers: Http2Headers, reply: ResponseWriter) {
    this.#connection = connection;
    this.#reply = reply;
    const encoding = headers.get("grpc-encoding") ?? "identity";
    const type = headers.get("content-type") ?? "";
    this.#reader = new MessageReader(encoding, connection.messageBytesMax);
    if (!type.startsWith("application/grpc"))
      this.#finish({ code: CODES.InvalidArgument, message: `invalid gRPC request content-type "${type}"` }, "415");
    else if (ENCODINGS.includes(encoding)) this.#begin(headers);
    else this.#finish(unimplemented(`grpc: Decompressor is not installed for grpc-encoding "${encoding}"`));
  }

  onData(bytes: Buffer): void {
    if (this.#onMessage === null) return;
    for (const message of this.#reader.read(bytes)) {
      if (typeof message !== "string") return this.#finish(message);
      this.#onMessage?.(message);
    }
    if (this.#state !== "finished") this.#setBufferedBytes(this.#reader.held);
  }

  end(): void {
    if (this.#onMessage === null) return;
    this.#onMessage = null;
    if (this.#call !== null && this.#bufferedBytes === 0) this.#call.halfClose();
    else this.#finish({ code: CODES.Unknown, message: this.#bufferedBytes === 0 ? "EOF" : "unexpected EOF" });
  }

  closed(): void {
    [this.#state, this.#onMessage] = ["finished", null];
    clearTimeout(this.#deadline);
    this.#setBufferedBytes(0);
    this.#call?.cancel();
  }

  #begin(headers: Http2Headers): void {
    const path = headers.get(":path") ?? "";
    const method = PATHS.get(path);
    if (method === undefined) return this.#finish(unknownPathError(path));
    this.#connection.setUserAgent(headers.get("user-agent"));
    this.#setDeadline(headers.get("grpc-timeout") ?? "");
    const token = tokenIn(headers.get("token") ?? headers.get("authorization"), this.#connection.release);
    const metadata = { token, hasLeader: headers.get("hasleader") === "true" };
    if (isStream(method)) {
      this.#call = this.#connection.call(method, metadata, null, this.#sink);
      this.#onMessage = this.#call.send;
      return;
    }
    this.#onMessage = (message) => {
      this.#onMessage = null;
      if (method === "health" || method === "watch-health")
        this.#connection.ping(() => this.#health(message, method === "watch-health"));
      else this.#call = this.#connection.call(method, metadata, message, this.#sink);
    };
  }

  /** etcd's health service reports only that the process responds, and knows only the empty service name. */
  #health(request: Bytes, watches: boolean): void {
    const isKnown = request === "" || request === "\n\0";
    if (isKnown || watches) this.#sink.message(isKnown ? SERVING : SERVICE_UNKNOWN, () => undefined);
    if (!watches) this.#finish(isKnown ? null : { code: CODES.NotFound, message: "unknown service" });
  }

  #setDeadline(timeout: string): void {
    const [, count, unit = ""] = /^(\d{1,8})([HMSmun])$/.exec(timeout) ?? [];
    // Fire slightly late, so that a client with its own timer reports its own error, as with a partitioned member.
    const ms = Number(count) * (UNIT_MS[unit] ?? 0) + 500;
    const error = { code: CODES.DeadlineExceeded, message: "context deadline exceeded" };
    if (ms < TIMER_MS_MAX) this.#deadline = setTimeout(() => this.#finish(error), ms);
  }

  #setBufferedBytes(bytes: number): void {
    this.#connection.trackBuffered(bytes - this.#bufferedBytes);
    this.#bufferedBytes = bytes;
  }

  #finish(error: EtcdError | null, status = "200"): void {
    if (this.#state === "finished") return;
    const head = this.#state === "new" && { ...HEAD, ":status": status };
    this.closed();
    this.#reply.end({
      ...head,
      "grpc-status": String(error?.code ?? 0),
      "grpc-message": percentEncode(error?.message ?? ""),
    });
  }
}

function percentEncode(text: string): string {
  return fromText(text)
    .slice(0, ERROR_BYTES_MAX)
    .replace(/[^ -$&-~]/g, (byte) => `%${byte.charCodeAt(0).toString(16).toUpperCase().padStart(2, "0")}`);
}

function unknownPathError(path: string): EtcdError {
  const [, service, name] = /^\/(.*)\/([^/]*)$/.exec(path) ?? [];
  if (service === undefined) return unimplemented(`malformed method name: "${path}"`);
  const isKnown = [...PATHS.keys()].some((known) => known.startsWith(`/${service}/`));
  return unimplemented(isKnown ? `unknown method ${name} for service ${service}` : `unknown service ${service}`);
}

function unimplemented(message: string): EtcdError {
  return { code: CODES.Unimplemented, message };
}
