/** A connection to a member's port that speaks HTTP/1. */
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { Socket } from "node:net";
import type { Line } from "../line.ts";
import { serveJson } from "./json.ts";
import { PROBES } from "./probes.ts";

const IDLE_MS = 120_000;
const PIPELINED_MAX = 32;

export function serveHttp1(socket: Socket, line: Line): void {
  let open = 0;
  const server = createServer({ keepAliveTimeout: IDLE_MS }, (request, response) => {
    open += 1;
    if (open > PIPELINED_MAX) return void socket.destroy();
    request.on("end", () => response.writableEnded || socket.setTimeout(0)); // a watch or a lock may say nothing for long
    response.on("close", () => (open -= 1));
    serve(line, request, response).catch(() => socket.destroy());
  });
  server.emit("connection", socket);
}

/** Any page can make a browser post to loopback, or give loopback a name of its own. Browsers say so. */
function isFromAPage({
  headers: { origin, host = "localhost", "sec-fetch-site": site = "none" },
}: IncomingMessage): boolean {
  return (
    origin !== undefined ||
    site !== "none" ||
    !/^(?:127\.0\.0\.1|(?:[\w-]+\.)*localhost|\[::1\]|0\.0\.0\.0)(?::\d+)?$/i.test(host)
  );
}

async function serve(line: Line, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const answer = (status: number, body: string, type = "text/plain; charset=utf-8"): void =>
    void response.writeHead(status, { "content-type": type }).end(body);
  if (isFromAPage(request)) return answer(403, "Forbidden\n");
  line.introduce(request.headers["user-agent"]);
  const { pathname, searchParams } = new URL(request.url ?? "/", "http://127.0.0.1");
  if (/^\/v3(?:beta)?\//.test(pathname)) return await serveJson(line, pathname, request, response);
  const probe = PROBES.get(pathname);
  if (probe === undefined) return answer(404, "404 page not found\n");
  if (request.method !== "GET") return answer(405, "Method Not Allowed\n");
  const { status, body } = await probe(line, searchParams);
  answer(status, body, pathname === "/version" ? "application/json" : undefined);
}
