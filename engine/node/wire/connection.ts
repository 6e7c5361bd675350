/** Serves one connection that a member has accepted. */
import type { Socket } from "node:net";
import type { ClientConnection } from "../client-connection.ts";
import { GrpcCall } from "./grpc.ts";
import { type HttpOptions, serveHttp1 } from "./http1.ts";
import { Http2Connection } from "./http2.ts";

export function serveConnection(
  socket: Socket,
  connection: ClientConnection,
  isHttp2: boolean,
  options: HttpOptions,
): void {
  if (isHttp2)
    new Http2Connection(
      socket,
      connection,
      options.clock,
      (headers, reply) => new GrpcCall(connection, headers, reply),
    ).start();
  else serveHttp1(socket, connection, options);
  socket.resume();
}
