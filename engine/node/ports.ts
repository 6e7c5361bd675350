/**
 * Listens on the members' ports, on loopback only. Detects HTTP/1, HTTP/2 or TLS from a connection's first bytes, then
 * passes the connection to the simulation.
 */
import { once } from "node:events";
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { createSecureContext, type SecureContext, TLSSocket } from "node:tls";
import type { EtcdOptions } from "../../bin/etcd.mjs";
import type { ProcessId } from "../bus/command.ts";
import { MEMBER_IDS } from "../systems/contract/cluster.ts";
import { clientProcessAt } from "./client-identity.ts";
import type { ConnectionManager } from "./connection-manager.ts";
import { UsageError } from "./usage.ts";
import { WALL_CLOCK } from "./wire/clock.ts";
import { serveConnection } from "./wire/connection.ts";

const CONNECTIONS_MAX = 1_000;
const UNIDENTIFIED_MAX = 500;
/** Time allowed for a connection to send its first bytes, and for the member to accept it. */
const OPENS_WITHIN_MS = 30_000;
const SNIFFED_BYTES = 4;
const TLS_HANDSHAKE = 0x16;

export class Ports {
  /** Null while there is no simulation. New connections are then closed. */
  manager: ConnectionManager | null = null;
  #tls: SecureContext | undefined;
  #allowedHosts: readonly string[] = [];
  readonly #servers: Server[] = [];
  /** Sockets whose protocol is not known yet, oldest first. */
  readonly #unidentified = new Set<Socket>();

  /**
   * @param wanted one for each member; 0 for any free one
   * @param allowedHosts names that an HTTP/1 request may carry in its Host header besides those of loopback
   */
  static async listen(
    wanted: readonly number[],
    tls: EtcdOptions["tls"],
    allowedHosts: readonly string[] = [],
  ): Promise<Ports> {
    const ports = new Ports();
    ports.#allowedHosts = allowedHosts;
    ports.#tls = tls && contextOf(tls);
    for (const [i, port] of wanted.entries()) {
      const server = createServer({ noDelay: true }, (socket) => ports.#accept(socket, MEMBER_IDS[i] as ProcessId));
      server.maxConnections = CONNECTIONS_MAX;
      ports.#servers.push(server);
      await once(server.listen(port, "127.0.0.1"), "listening").catch(({ code, message }: NodeJS.ErrnoException) => {
        ports.close();
        const why = code === "EADDRINUSE" ? "is in use, perhaps by an etcd" : `cannot be used (${message})`;
        throw new UsageError(`Port ${port} ${why}. Choose others with --ports; 0,0,0 picks free ports.`);
      });
      server.on("error", () => undefined); // out of file descriptors: only that connection is lost
    }
    return ports;
  }

  get numbers(): number[] {
    return this.#servers.map((server) => (server.address() as AddressInfo).port);
  }

  get endpoints(): string[] {
    return this.numbers.map((port) => `127.0.0.1:${port}`);
  }

  close(): void {
    for (const server of this.#servers) server.close();
    for (const socket of this.#unidentified) socket.destroy();
    this.manager?.disconnectAll();
    this.manager = null;
  }

  #accept(socket: Socket, member: ProcessId): void {
    const end = (of: Socket | undefined): void => {
      if (of) this.#unidentified.delete(of.destroy());
    };
    if (this.#unidentified.add(socket).size > UNIDENTIFIED_MAX) end(this.#unidentified.values().next().value);
    for (const event of ["error", "close", "timeout"]) socket.on(event, () => end(socket));
    let first = Buffer.alloc(0);
    socket.setTimeout(OPENS_WITHIN_MS).on("data", (chunk: Buffer) => {
      first = Buffer.concat([first, chunk]);
      if (first.length < SNIFFED_BYTES) return;
      socket.pause().removeAllListeners("data").unshift(first);
      const word = first.toString("latin1", 0, SNIFFED_BYTES);
      if (/^[A-Z]{3}[A-Z ]$/.test(word)) void this.#handOver(socket, member, word === "PRI ");
      else if (first[0] === TLS_HANDSHAKE && this.#tls && !(socket instanceof TLSSocket)) this.#secure(socket, member);
      else end(socket);
    });
  }

  #secure(socket: Socket, member: ProcessId): void {
    this.#unidentified.delete(socket.setTimeout(0));
    // gRPC clients offer only HTTP/2. A client that offers both is using the JSON API.
    const options = { isServer: true, secureContext: this.#tls, ALPNProtocols: ["http/1.1", "h2"] };
    this.#accept(new TLSSocket(socket, options), member);
  }

  async #handOver(socket: Socket, member: ProcessId, isHttp2: boolean): Promise<void> {
    // A burst of real clients must not evict each other while their processes are looked up.
    this.#unidentified.delete(socket);
    const program = await clientProcessAt(socket.remotePort ?? 0, socket.localPort ?? 0);
    if (this.manager === null || socket.destroyed) return void socket.destroy();
    const options = { allowedHosts: this.#allowedHosts, clock: WALL_CLOCK };
    this.manager.connect(socket, member, program, (connection) =>
      serveConnection(socket, connection, isHttp2, options),
    );
  }
}

function contextOf(tls: NonNullable<EtcdOptions["tls"]>): SecureContext {
  try {
    return createSecureContext(tls);
  } catch (error) {
    throw new UsageError(`The certificate and its key cannot be used (${(error as Error).message}).`);
  }
}
