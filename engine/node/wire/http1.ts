/** Serves HTTP/1 on a member's port: the JSON gateway, WebSocket upgrades and health probes. */
import { createServer, IncomingMessage, type ServerResponse } from "node:http";
import type { Socket } from "node:net";
import type { ClientConnection } from "../client-connection.ts";
import type { ProtocolClock } from "./clock.ts";
import { isGatewayPath, JSON_TYPE, TEXT_TYPE } from "./json-messages.ts";
import { serveJson } from "./json.ts";
import { probeAt } from "./probes.ts";
import { serveWebSocket } from "./websocket.ts";

export interface HttpOptions {
  /** Names that the Host header may carry besides those of loopback. */
  readonly allowedHosts: readonly string[];
  readonly clock: ProtocolClock;
}

const IDLE_MS = 120_000;
const PIPELINED_MAX = 32;
const LOOPBACK_NAME = /^(?:127\.0\.0\.1|(?:[\w-]+\.)*localhost|\[::1\]|0\.0\.0\.0)$/;

/**
 * Node passes every request with an Upgrade header to the `upgrade` listener, unless the request's `upgrade` property says
 * otherwise. Java's HttpClient and `curl --http2` offer `h2c` on ordinary requests, which must be served as such.
 */
class Request extends IncomingMessage {
  get upgrade(): boolean {
    const { upgrade = "", connection = "" } = this.headers;
    return /^websocket$/i.test(upgrade) && /\bupgrade\b/i.test(connection) && isGatewayPath(this.url ?? "");
  }

  set upgrade(_: boolean) {}
}

export function serveHttp1(socket: Socket, connection: ClientConnection, options: HttpOptions): void {
  let open = 0;
  const server = createServer({ keepAliveTimeout: IDLE_MS, IncomingMessage: Request }, (request, response) => {
    open += 1;
    if (open > PIPELINED_MAX) return void socket.destroy();
    request.on("end", () => response.writableEnded || socket.setTimeout(0)); // a watch or a lock call may be idle for a long time
    response.on("close", () => (open -= 1));
    serve(connection, request, response, options).catch(() => socket.destroy());
  });
  server.on("upgrade", (request: IncomingMessage, _: unknown, head: Buffer) => {
    const refusal = refusalOf(request, options.allowedHosts);
    if (refusal !== null) {
      socket.write(`HTTP/1.1 403 Forbidden\r\nConnection: close\r\nContent-Type: ${TEXT_TYPE}\r\n\r\n${refusal}\n`);
      return socket.destroySoon();
    }
    connection.setUserAgent(request.headers["user-agent"]);
    serveWebSocket(connection, request.url?.split("?")[0] ?? "", request, head);
  });
  server.emit("connection", socket);
}

/**
 * Any web page can make a browser post to loopback, or point a name of its own at loopback (DNS rebinding). The first shows
 * in the Origin and Sec-Fetch-Site headers, the second in Host.
 *
 * @returns why the request is refused, or null if it is served
 */
function refusalOf({ headers }: IncomingMessage, allowedHosts: readonly string[]): string | null {
  const { origin, host = "localhost", "sec-fetch-site": site = "none" } = headers;
  if (origin !== undefined || site !== "none")
    return "Lockstep refuses requests from web pages, and this one has an Origin or Sec-Fetch-Site header.";
  const name = hostName(host);
  if (LOOPBACK_NAME.test(name) || allowedHosts.some((allowed) => hostName(allowed) === name)) return null;
  return (
    `Lockstep refuses the host "${name}": it serves only loopback names, so that web pages cannot reach it by DNS rebinding. ` +
    `To allow this host, start Lockstep with --allow-host ${name}`
  );
}

function hostName(host: string): string {
  return host.replace(/:\d+$/, "").toLowerCase();
}

async function serve(
  connection: ClientConnection,
  request: IncomingMessage,
  response: ServerResponse,
  { allowedHosts, clock }: HttpOptions,
): Promise<void> {
  const answer = (status: number, body: string, type = TEXT_TYPE): void =>
    void response.writeHead(status, { "content-type": type }).end(body);
  const refusal = refusalOf(request, allowedHosts);
  if (refusal !== null) return answer(403, `${refusal}\n`);
  connection.setUserAgent(request.headers["user-agent"]);
  const { pathname, searchParams } = new URL(request.url ?? "/", "http://127.0.0.1");
  if (isGatewayPath(pathname)) return await serveJson(connection, pathname, request, response);
  const probe = probeAt(pathname, connection.release);
  if (probe === undefined) return answer(404, "404 page not found\n");
  if (request.method !== "GET") return answer(405, "Method Not Allowed\n");
  const { status, body } = await probe({ connection, clock, query: searchParams });
  answer(status, body, pathname === "/version" ? JSON_TYPE : TEXT_TYPE);
}
