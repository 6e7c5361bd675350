/** A minimal gRPC client on Node's HTTP/2, for tests and benchmarks of the gateway and of a real etcd. */
import { type ClientHttp2Session, connect, type IncomingHttpHeaders, type OutgoingHttpHeaders } from "node:http2";
import { frameMessage } from "../../node/wire/grpc-messages.ts";
import { pathOf } from "../../node/wire/grpc.ts";
import { fromArray } from "../../systems/etcd/core/api/bytes.ts";
import { type AnyMethod, METHODS, type RequestOf, type ResponseOf } from "../../systems/etcd/core/api/methods.ts";
import { create, decode, encode } from "../../systems/etcd/core/api/proto.ts";

export interface GrpcCallResult {
  /** NaN when the connection ended first. */
  readonly code: number;
  readonly message: string;
  readonly body: Buffer;
}

export function bytesOf<Method extends AnyMethod>(method: Method, fields: Partial<RequestOf<Method>>): string {
  const { request } = METHODS[method];
  return fromArray(encode(request, create(request, fields)));
}

export class TestGrpcClient {
  readonly session: ClientHttp2Session;

  constructor(endpoint: string) {
    this.session = connect(`http://${endpoint}`).on("error", () => undefined);
  }

  open(path: string, headers: OutgoingHttpHeaders = {}) {
    const head = { ":method": "POST", ":path": path, "content-type": "application/grpc", te: "trailers" };
    return this.session.request({ ...head, ...headers }).on("error", () => undefined);
  }

  send(path: string, bytes: Buffer, headers: OutgoingHttpHeaders = {}): Promise<GrpcCallResult> {
    return new Promise((resolve) => {
      const chunks: Buffer[] = [];
      const received: IncomingHttpHeaders = {};
      const stream = this.open(path, headers).on("data", (chunk: Buffer) => chunks.push(chunk));
      for (const event of ["response", "trailers"]) stream.on(event, (fields) => Object.assign(received, fields));
      for (const event of ["end", "close"])
        stream.on(event, () => {
          const message = decodeURIComponent(String(received["grpc-message"] ?? ""));
          resolve({ code: Number(received["grpc-status"]), message, body: Buffer.concat(chunks).subarray(5) });
        });
      stream.end(bytes);
    });
  }

  async call<Method extends AnyMethod>(
    method: Method,
    fields: Partial<RequestOf<Method>>,
  ): Promise<ResponseOf<Method>> {
    const { code, message, body } = await this.send(pathOf(method), frameMessage(bytesOf(method, fields)));
    if (code !== 0) throw new Error(`${code}: ${message}`);
    return decode(METHODS[method].response, body) as ResponseOf<Method>;
  }
}
