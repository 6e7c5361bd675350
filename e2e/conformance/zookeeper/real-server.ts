/** Starts a real ZooKeeper on loopback, and connects to it with a minimal client. */
import { Buffer } from "node:buffer";
import { writeFileSync } from "node:fs";
import { connect, type Socket } from "node:net";
import { join } from "node:path";
import type { WatchEvent, WatchEventType, ZkCall } from "../../../engine/systems/zookeeper/core/api.ts";
import type { ServerProcess } from "../server-process.ts";
import type { Installed } from "../real-system.ts";
import { errorName, JuteReader, JuteWriter, requestOf, resultOf, type WireResult } from "./wire.ts";

const MODE_WITHIN_MS = 400;
const ANSWER_WITHIN_MS = 20_000;
/** JVM flags for a short-lived process. */
const JAVA = ["-Xmx128m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData"];
const PROPERTIES = ["forceSync=no", "extendedTypesEnabled=true", "jmx.log4j.disable=true"].map(
  (one) => `-Dzookeeper.${one}`,
);

export function startServer(server: ServerProcess, { path }: Installed, tickTime: number): Promise<void> {
  const config = join(server.folder, "zoo.cfg");
  const options = {
    tickTime,
    dataDir: join(server.folder, "data"),
    clientPort: server.port,
    clientPortAddress: "127.0.0.1",
  };
  const lines = Object.entries({ ...options, "admin.enableServer": false }).map((pair) => pair.join("="));
  writeFileSync(config, lines.join("\n"));
  return server.start(
    "java",
    [...JAVA, ...PROPERTIES, "-cp", path, "org.apache.zookeeper.server.ZooKeeperServerMain", config],
    serves,
  );
}

/** The server listens before it is ready. `srvr` reports its mode only once it is. */
function serves(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host: "127.0.0.1", port }, () => socket.write("srvr"));
    // A connection made while the server is loading may never get a response.
    socket.setTimeout(MODE_WITHIN_MS, () => socket.destroy());
    let text = "";
    socket.on("data", (data) => (text += data.toString()));
    socket.on("error", () => resolve(false));
    socket.on("close", () => resolve(text.includes("Mode:")));
  });
}

export interface RealSession {
  readonly id: bigint;
  readonly password: Buffer;
}

export type RealPacket =
  | { readonly type: "event"; readonly event: WatchEvent }
  | {
      readonly type: "reply";
      readonly xid: number;
      readonly zxid: number;
      readonly err: string;
      readonly result: WireResult;
    };

const EVENTS: readonly WatchEventType[] = ["NodeCreated", "NodeDeleted", "NodeDataChanged", "NodeChildrenChanged"];
const EVENT_XID = -1;
const PING_XID = -2;
const PING = new JuteWriter().int(PING_XID).int(11).done();
const NO_SESSION: RealSession = { id: 0n, password: Buffer.alloc(16) };

/** One connection. Received packets are kept in wire order. */
export class RealZkConnection {
  readonly #socket: Socket;
  #buffer = Buffer.alloc(0);
  #xid = 0;
  #pings: NodeJS.Timeout | undefined;
  readonly #calls = new Map<number, ZkCall>();
  #packets: RealPacket[] = [];
  #onPacket: () => void = () => undefined;
  #hello: { readonly timeout: number; readonly session: RealSession } | null = null;

  private constructor(socket: Socket) {
    this.#socket = socket;
    socket.setNoDelay(true);
    socket.on("data", (data: Buffer) => this.#read(data));
    socket.on("error", () => undefined);
    socket.on("close", () => {
      this.stall();
      this.#onPacket();
    });
  }

  static async open(
    port: number,
    timeout: number,
    old: RealSession | null,
    lastZxid: number,
  ): Promise<RealZkConnection> {
    const connection = new RealZkConnection(connect({ host: "127.0.0.1", port }));
    const { id, password } = old ?? NO_SESSION;
    const hello = new JuteWriter().int(0).long(BigInt(lastZxid)).int(timeout).long(id).block(password).flag(false);
    connection.#send(hello.done());
    await connection.#until(() => connection.#hello !== null);
    if (connection.timeout > 0)
      connection.#pings = setInterval(() => connection.#send(PING), connection.timeout / 8).unref();
    return connection;
  }

  get timeout(): number {
    return this.#hello?.timeout ?? 0;
  }
  get session(): RealSession {
    return this.#hello?.session ?? NO_SESSION;
  }

  get isClosed(): boolean {
    return this.#socket.destroyed;
  }

  /** Stops sending pings. */
  stall(): void {
    clearInterval(this.#pings);
  }

  /** Sends the calls, and returns all packets up to the last reply or the end of the connection. */
  async exchange(
    calls: readonly ZkCall[],
  ): Promise<{ readonly first: number; readonly packets: readonly RealPacket[] }> {
    const first = this.#xid + 1;
    for (const call of calls) {
      this.#xid += 1;
      const xid = this.#xid;
      const { code, body } = requestOf(call);
      this.#calls.set(xid, call);
      this.#send(new JuteWriter().int(xid).int(code).bytes(body).done());
    }
    await this.#until(() => this.#calls.size === 0 || this.isClosed);
    return { first, packets: this.#packets.splice(0) };
  }

  close(): void {
    this.#socket.destroy();
  }

  #send(packet: Buffer): void {
    this.#socket.write(new JuteWriter().block(packet).done());
  }

  async #until(done: () => boolean): Promise<void> {
    const timer = setTimeout(() => this.close(), ANSWER_WITHIN_MS);
    // Packets arrive sequentially.
    while (!done() && !this.isClosed) await new Promise<void>((resolve) => (this.#onPacket = resolve));
    clearTimeout(timer);
    if (!done()) throw new Error("the server did not answer");
  }

  #read(data: Buffer): void {
    this.#buffer = Buffer.concat([this.#buffer, data]);
    while (this.#buffer.length >= 4 && this.#buffer.length >= 4 + this.#buffer.readInt32BE()) {
      const end = 4 + this.#buffer.readInt32BE();
      this.#take(new JuteReader(this.#buffer.subarray(4, end)));
      this.#buffer = this.#buffer.subarray(end);
    }
    this.#onPacket();
  }

  #take(from: JuteReader): void {
    if (this.#hello === null) {
      // the protocol's version
      from.int();
      this.#hello = { timeout: from.int(), session: { id: from.long(), password: Buffer.from(from.block()) } };
      return;
    }
    const [xid, zxid, err] = [from.int(), Number(from.long()), from.int()];
    if (xid === PING_XID) return;
    if (xid === EVENT_XID) {
      const type = EVENTS[from.int() - 1] as WatchEventType;
      // the state: connected
      from.int();
      this.#packets.push({ type: "event", event: { type, path: from.text() } });
      return;
    }
    const call = this.#calls.get(xid);
    this.#calls.delete(xid);
    const result = call !== undefined && err === 0 ? resultOf(call, from) : {};
    this.#packets.push({ type: "reply", xid, zxid, err: errorName(err), result });
  }
}
