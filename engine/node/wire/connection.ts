/** Serves one connection that a member has accepted. */
import type { Socket } from "node:net";
import type { Line } from "../client-connection.ts";
import { GrpcCall } from "./grpc.ts";
import { type HttpOptions, serveHttp1 } from "./http1.ts";
import { Http2Connection } from "./http2.ts";

export function serveConnection(socket: Socket, line: Line, isHttp2: boolean, options: HttpOptions): void {
  if (isHttp2)
    new Http2Connection(socket, line, options.clock, (headers, reply) => new GrpcCall(line, headers, reply)).start();
  else serveHttp1(socket, line, options);
  socket.resume();
}
