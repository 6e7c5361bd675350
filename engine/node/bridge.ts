/** Relays external clients over a WebSocket to a simulation that runs in the browser. One page at a time. */
import { randomBytes, timingSafeEqual } from "node:crypto";
import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import { type WebSocket, WebSocketServer } from "ws";
import { type GatewayOutput, REPLACED } from "../gateway/protocol.ts";
import { ConnectionManager } from "./connection-manager.ts";
import { checkOptions, type PortFlags, portOptions } from "./options.ts";
import { Ports } from "./ports.ts";

/** Large enough for a response with the whole store, in the worst-case JSON encoding. */
const PAYLOAD_BYTES_MAX = 500_000_000;

export class Bridge {
  readonly token = randomBytes(16).toString("hex");
  readonly ports: Ports;
  readonly #log: (line: string) => void;
  readonly #sockets = new WebSocketServer({ noServer: true, maxPayload: PAYLOAD_BYTES_MAX });

  static async open(flags: PortFlags, log: (line: string) => void): Promise<Bridge> {
    const { ports, tls, allowedHosts } = checkOptions(portOptions(flags));
    return new Bridge(await Ports.listen(ports, tls, allowedHosts), log);
  }

  private constructor(ports: Ports, log: (line: string) => void) {
    this.ports = ports;
    this.#log = log;
  }

  /** Handles the page server's `upgrade` event. Requires the token and that server's own origin. */
  upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    const [given, wanted] = [Buffer.from(request.url ?? ""), Buffer.from(`/gateway/${this.token}`)];
    const hasToken = given.length === wanted.length && timingSafeEqual(given, wanted);
    socket.on("error", () => socket.destroy());
    if (hasToken && request.headers.origin === `http://127.0.0.1:${request.socket.localPort}`)
      this.#sockets.handleUpgrade(request, socket, head, (page) => this.#attach(page));
    else socket.end("HTTP/1.1 403 Forbidden\r\nConnection: close\r\nContent-Length: 0\r\n\r\n", () => socket.destroy());
  }

  #attach(page: WebSocket): void {
    for (const other of this.#sockets.clients) if (other !== page) other.close(REPLACED);
    this.ports.manager?.disconnectAll();
    const manager = new ConnectionManager((inputs) => page.send(JSON.stringify(inputs)));
    this.ports.manager = manager;
    this.#log("The page is connected. etcd clients can connect now.");
    page.on("error", () => page.terminate());
    page.on("message", (data: Buffer) => {
      try {
        manager.receive(JSON.parse(data.toString()) as readonly GatewayOutput[]);
      } catch {
        page.terminate();
      }
    });
    page.on("close", () => {
      manager.disconnectAll();
      if (this.ports.manager !== manager) return;
      this.ports.manager = null;
      this.#log("The page disconnected, so its cluster has stopped.");
    });
  }
}
