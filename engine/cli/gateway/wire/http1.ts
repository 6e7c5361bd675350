/** A connection to a member's port that speaks HTTP/1. */
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { Socket } from "node:net";
import type { Line } from "../line.ts";
import { serveJson } from "./json.ts";
import { PROBES } from "./probes.ts";

const IDLE_MS = 120_000;
const PIPELINED_MAX = 32;
const LOOPBACK_NAME = /^(?:127\.0\.0\.1|(?:[\w-]+\.)*localhost|\[::1\]|0\.0\.0\.0)$/;

/** @param allowedHosts names that the Host header may carry besides those of loopback */
export function serveHttp1(socket: Socket, line: Line, allowedHosts: readonly string[]): void {
  let open = 0;
  const server = createServer({ keepAliveTimeout: IDLE_MS }, (request, response) => {
    open += 1;
    if (open > PIPELINED_MAX) return void socket.destroy();
    request.on("end", () => response.writableEnded || socket.setTimeout(0)); // a watch or a lock may say nothing for long
    response.on("close", () => (open -= 1));
    serve(line, request, response, allowedHosts).catch(() => socket.destroy());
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
  line: Line,
  request: IncomingMessage,
  response: ServerResponse,
  allowedHosts: readonly string[],
): Promise<void> {
  const answer = (status: number, body: string, type = "text/plain; charset=utf-8"): void =>
    void response.writeHead(status, { "content-type": type }).end(body);
  const refusal = refusalOf(request, allowedHosts);
  if (refusal !== null) return answer(403, `${refusal}\n`);
  line.introduce(request.headers["user-agent"]);
  const { pathname, searchParams } = new URL(request.url ?? "/", "http://127.0.0.1");
  if (/^\/v3(?:beta)?\//.test(pathname)) return await serveJson(line, pathname, request, response);
  const probe = PROBES.get(pathname);
  if (probe === undefined) return answer(404, "404 page not found\n");
  if (request.method !== "GET") return answer(405, "Method Not Allowed\n");
  const { status, body } = await probe(line, searchParams);
  answer(status, body, pathname === "/version" ? "application/json" : undefined);
}
