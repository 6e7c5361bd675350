/** A client of one member that speaks gRPC, HTTP/1 and WebSocket. It never retries, so every result is the server's own. */
import { EventEmitter, on, once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { type ClientHttp2Session, connect, type IncomingHttpHeaders } from "node:http2";
import type { Duplex } from "node:stream";
import { WebSocket } from "ws";
import { toArray } from "../../../engine/systems/etcd/core/api/bytes.ts";
import { codeName } from "../../../engine/systems/etcd/core/api/errors.ts";
import {
  type AnyMethod,
  METHODS,
  type RequestOf,
  type ResponseOf,
} from "../../../engine/systems/etcd/core/api/methods.ts";
import { decode } from "../../../engine/systems/etcd/core/api/proto.ts";
import { bytesOf } from "../../fixtures/gateway/client.ts";
import { pathOf } from "../../../engine/node/wire/grpc.ts";
import { frameMessage, MessageReader } from "../../../engine/node/wire/grpc-messages.ts";
import type { MatrixCluster } from "./cluster.ts";

export type Headers = Readonly<Record<string, string>>;

/** A call ended without a response. The message is its result in the matrix. */
export class CallFailed extends Error {
  override readonly name = "CallFailed";
}

export const CONNECTION_LOST = "connection lost";

export interface MemberStream<Method extends AnyMethod> {
  send(fields: Partial<RequestOf<Method>>): void;
  halfClose(): void;
  /** @throws CallFailed when the stream has ended, with or without an error */
  next(): Promise<ResponseOf<Method>>;
}

export class MemberClient {
  readonly #cluster: MatrixCluster;
  readonly #member: number;
  readonly #sockets: Duplex[] = [];
  #shared: ClientHttp2Session | null = null;

  constructor(cluster: MatrixCluster, member: number) {
    this.#cluster = cluster;
    this.#member = member;
  }

  /** Opens an HTTP/2 connection that no other call shares. */
  newSession(): ClientHttp2Session {
    return connect("http://localhost", { createConnection: () => this.#connect() }).on("error", () => undefined);
  }

  stream<Method extends AnyMethod>(
    method: Method,
    headers: Headers = {},
    session = this.#session,
  ): MemberStream<Method> {
    const head = { ":method": "POST", ":path": pathOf(method), "content-type": "application/grpc", te: "trailers" };
    const stream = session.request({ ...head, ...headers }).on("error", () => undefined);
    const reader = new MessageReader("identity", Number.POSITIVE_INFINITY);
    const received = new EventEmitter();
    const messages = on(received, "message");
    const trailers: IncomingHttpHeaders = {};
    // A call that fails at once has its status in the headers.
    for (const event of ["response", "trailers"]) stream.on(event, (fields) => Object.assign(trailers, fields));
    for (const event of ["end", "close"]) stream.on(event, () => received.emit("message", null));
    stream.on("data", (chunk: Buffer) => {
      for (const message of reader.read(chunk)) received.emit("message", message);
    });
    return {
      send: (fields) => void stream.write(frameMessage(bytesOf(method, fields))),
      halfClose: () => void stream.end(),
      next: async () => {
        const [message] = (await messages.next()).value as [unknown];
        if (typeof message !== "string") throw new CallFailed(statusOf(trailers));
        return decode(METHODS[method].response, toArray(message)) as ResponseOf<Method>;
      },
    };
  }

  /** Sends one request and returns the first response. */
  call<Method extends AnyMethod>(
    method: Method,
    fields: Partial<RequestOf<Method>>,
    headers: Headers = {},
    session = this.#session,
  ): Promise<ResponseOf<Method>> {
    const stream = this.stream(method, headers, session);
    stream.send(fields);
    stream.halfClose();
    return stream.next();
  }

  /** Sends a GET if there is no body, and otherwise a POST. */
  async http(path: string, body: string | null, headers: Headers = {}): Promise<IncomingMessage> {
    const method = body === null ? "GET" : "POST";
    const createConnection = (): Duplex => this.#connect();
    const sent = request({ path, method, headers, createConnection }).on("error", () => undefined);
    const [response] = await once(sent.end(body ?? undefined), "response").catch(() => {
      throw new CallFailed(CONNECTION_LOST);
    });
    return response as IncomingMessage;
  }

  webSocket(path: string, protocols: readonly string[] = [], headers: Headers = {}): WebSocket {
    const options = { createConnection: () => this.#connect(), perMessageDeflate: false, headers };
    return new WebSocket(`ws://localhost${path}`, [...protocols], options).on("error", () => undefined);
  }

  close(): void {
    for (const socket of this.#sockets.splice(0)) socket.destroy();
  }

  get #session(): ClientHttp2Session {
    if (this.#shared === null || this.#shared.destroyed || this.#shared.closed) this.#shared = this.newSession();
    return this.#shared;
  }

  #connect(): Duplex {
    const socket = this.#cluster.connect(this.#member);
    this.#sockets.push(socket);
    return socket;
  }
}

function statusOf({ "grpc-status": code, "grpc-message": message = "" }: IncomingHttpHeaders): string {
  if (code === undefined) return CONNECTION_LOST;
  if (code === "0") return "end of stream";
  return `${codeName({ code: Number(code), message: "" })}: ${decodeURIComponent(String(message))}`;
}
