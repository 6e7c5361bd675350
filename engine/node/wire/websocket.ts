/**
 * The JSON gateway over WebSocket (etcd's wsproxy): each message from the client holds requests, and each response is one
 * message. Unlike a POST, it lets a client add and cancel watches, or renew leases, on one open stream.
 */
import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { type WebSocket, WebSocketServer } from "ws";
import { type AnyMethod, type GrpcMetadata, isStream } from "../../systems/etcd/core/api/methods.ts";
import type { ClientConnection, ResponseSink } from "../client-connection.ts";
import { gatewayOf } from "../release.ts";
import {
  bodyLimit,
  callFailure,
  type Failure,
  methodAt,
  requestFailure,
  requestsIn,
  responseText,
  routingFailure,
  takesManyRequests,
} from "./json-messages.ts";
import { tokenIn } from "./token.ts";

const handshakeFor = ({ messageBytesMax }: ClientConnection): WebSocketServer =>
  new WebSocketServer({
    noServer: true,
    clientTracking: false,
    maxPayload: bodyLimit(messageBytesMax),
    handleProtocols: (offered) => offered.has("Bearer") && "Bearer",
  });

/** @param head what followed the request's headers */
export function serveWebSocket(
  connection: ClientConnection,
  path: string,
  request: IncomingMessage,
  head: Buffer,
): void {
  const { socket } = request;
  const metadata = { token: tokenIn(authorizationOf(request), connection.release), hasLeader: false };
  handshakeFor(connection).handleUpgrade(request, socket, head, (webSocket) => {
    const proxy = new WebSocketProxy(
      connection,
      socket,
      webSocket.on("error", () => socket.destroy()),
    );
    const method = methodAt(path, connection.release);
    if (method === undefined) proxy.close(routingFailure(404, connection.release));
    else if (takesManyRequests(method)) proxy.serveRequests(method, metadata);
    else proxy.serveOneRequest(method, metadata);
  });
}

/** wsproxy drops the Authorization header. It takes the token from a cookie, or from the subprotocols `Bearer, TOKEN`. */
function authorizationOf({ headers }: IncomingMessage): string | undefined {
  const token =
    /(?:^|;\s*)token=([^;]*)/.exec(headers.cookie ?? "")?.[1] ??
    /Bearer,(.*)/.exec(headers["sec-websocket-protocol"] ?? "")?.[1]?.trim();
  return token === undefined ? undefined : `Bearer ${token}`;
}

class WebSocketProxy {
  readonly #connection: ClientConnection;
  readonly #socket: Socket;
  readonly #webSocket: WebSocket;

  constructor(connection: ClientConnection, socket: Socket, webSocket: WebSocket) {
    this.#connection = connection;
    this.#socket = socket;
    this.#webSocket = webSocket;
  }

  serveRequests(method: AnyMethod, metadata: GrpcMetadata): void {
    const connection = this.#connection;
    const webSocket = this.#webSocket;
    const call = connection.call(method, metadata, null, this.#sinkOf(method));
    webSocket.on("message", (data: Buffer) => {
      const requests = requestsIn(data.toString(), method, connection);
      if ("code" in requests) {
        // grpc-gateway only logs the error, and stops reading.
        webSocket.removeAllListeners("message");
        return call.halfClose();
      }
      requests.forEach(call.send);
      if (!connection.isBackpressured || webSocket.isPaused) return;
      webSocket.pause();
      connection.onceDrained(() => webSocket.resume());
    });
  }

  serveOneRequest(method: AnyMethod, metadata: GrpcMetadata): void {
    const connection = this.#connection;
    this.#webSocket.once("message", (data: Buffer) => {
      const requests = requestsIn(data.toString(), method, connection);
      if ("code" in requests) return this.close(requestFailure(requests, connection.release));
      // Version 2 of grpc-gateway first reads the body to its end, which a WebSocket never reaches. So etcd never answers.
      if (gatewayOf(connection.release) === 2) return;
      const [request = ""] = requests;
      const call = connection.call(method, metadata, isStream(method) ? null : request, this.#sinkOf(method));
      if (isStream(method)) call.send(request);
    });
  }

  /** wsproxy sends no close frame. */
  close(failure: Failure | null): void {
    if (failure !== null) this.#webSocket.send(failure.body.trimEnd());
    this.#socket.destroySoon();
  }

  /** Nothing cancels the call: it ends with the connection, which carries no other. */
  #sinkOf(method: AnyMethod): ResponseSink {
    const connection = this.#connection;
    return {
      message: (bytes, taken) => {
        const text = responseText(method, bytes).trimEnd();
        connection.trackBuffered(text.length);
        this.#webSocket.send(text, () => {
          connection.trackBuffered(-text.length);
          taken();
        });
      },
      end: (error) => this.close(error && callFailure(method, error, connection.release)),
    };
  }
}
