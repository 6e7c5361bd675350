/**
 * The JSON gateway over WebSocket (etcd's wsproxy): each message from the client holds requests, and each response is one
 * message. Unlike a POST, it lets a client add and cancel watches, or renew leases, on one open stream.
 */
import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { type WebSocket, WebSocketServer } from "ws";
import { type AnyMethod, isStream, type Metadata } from "../../systems/etcd/core/api/methods.ts";
import { gatewayOf } from "../release.ts";
import type { Caller, Line } from "../client-connection.ts";
import {
  BODY_BYTES_MAX,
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

const HANDSHAKES = new WebSocketServer({
  noServer: true,
  clientTracking: false,
  maxPayload: BODY_BYTES_MAX,
  handleProtocols: (offered) => offered.has("Bearer") && "Bearer",
});

/** @param head what followed the request's headers */
export function serveWebSocket(line: Line, path: string, request: IncomingMessage, head: Buffer): void {
  const { socket } = request;
  const metadata = { token: tokenIn(authorizationOf(request), line.release), hasLeader: false };
  HANDSHAKES.handleUpgrade(request, socket, head, (webSocket) => {
    const proxy = new WebSocketProxy(
      line,
      socket,
      webSocket.on("error", () => socket.destroy()),
    );
    const method = methodAt(path, line.release);
    if (method === undefined) proxy.close(routingFailure(404, line.release));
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
  readonly #line: Line;
  readonly #socket: Socket;
  readonly #webSocket: WebSocket;

  constructor(line: Line, socket: Socket, webSocket: WebSocket) {
    this.#line = line;
    this.#socket = socket;
    this.#webSocket = webSocket;
  }

  serveRequests(method: AnyMethod, metadata: Metadata): void {
    const line = this.#line;
    const webSocket = this.#webSocket;
    const call = line.call(method, metadata, null, this.#callerOf(method));
    webSocket.on("message", (data: Buffer) => {
      const requests = requestsIn(data.toString(), method, line.release);
      if ("code" in requests) {
        // grpc-gateway only logs the error, and stops reading.
        webSocket.removeAllListeners("message");
        return call.halfClose();
      }
      requests.forEach(call.send);
      if (!line.isCrowded || webSocket.isPaused) return;
      webSocket.pause();
      line.whenFree(() => webSocket.resume());
    });
  }

  serveOneRequest(method: AnyMethod, metadata: Metadata): void {
    const line = this.#line;
    this.#webSocket.once("message", (data: Buffer) => {
      const requests = requestsIn(data.toString(), method, line.release);
      if ("code" in requests) return this.close(requestFailure(requests, line.release));
      // Version 2 of grpc-gateway first reads the body to its end, which a WebSocket never reaches. So etcd never answers.
      if (gatewayOf(line.release) === 2) return;
      const [request = ""] = requests;
      const call = line.call(method, metadata, isStream(method) ? null : request, this.#callerOf(method));
      if (isStream(method)) call.send(request);
    });
  }

  /** wsproxy sends no close frame. */
  close(failure: Failure | null): void {
    if (failure !== null) this.#webSocket.send(failure.body.trimEnd());
    this.#socket.destroySoon();
  }

  /** Nothing cancels the call: it ends with the connection, which carries no other. */
  #callerOf(method: AnyMethod): Caller {
    const line = this.#line;
    return {
      message: (bytes, taken) => {
        const text = responseText(method, bytes).trimEnd();
        line.hold(text.length);
        this.#webSocket.send(text, () => {
          line.hold(-text.length);
          taken();
        });
      },
      end: (error) => this.close(error && callFailure(method, error, line.release)),
    };
  }
}
