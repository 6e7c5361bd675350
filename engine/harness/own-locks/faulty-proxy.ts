/** A loopback proxy in front of a real server, which breaks its connections on request. */
import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import { freePort } from "../loopback.ts";

export class FaultyProxy {
  readonly port: number;
  readonly #sockets = new Set<Socket>();
  readonly #server;
  /** What happens to the next request that contains the word `faulty`. */
  #armed: string | undefined;

  private constructor(port: number, target: number) {
    this.port = port;
    this.#server = createServer((client) => this.#serve(client, connect(target, "127.0.0.1")));
  }

  static async start(target: number): Promise<FaultyProxy> {
    const proxy = new FaultyProxy(await freePort(), target);
    await once(proxy.#server.listen(proxy.port, "127.0.0.1"), "listening");
    return proxy;
  }

  /** @param order `down`, `up`, `cut`, or for the next faulty request `lose-request`, `lose-reply` or `ignore` */
  obey(order: string): void {
    if (order === "up") this.#server.listen(this.port, "127.0.0.1");
    else if (order !== "down" && order !== "cut") this.#armed = order;
    else for (const socket of this.#sockets) socket.destroy();
    if (order === "down") this.#server.close();
  }

  #serve(client: Socket, server: Socket): void {
    let losesReply = false;
    for (const socket of [client, server]) {
      this.#sockets.add(socket.setNoDelay(true));
      socket.on("error", () => undefined);
      socket.on("close", () => [client, server].forEach((one) => one.end()));
    }
    client.on("data", (data) => {
      const fault = data.includes("faulty") ? this.#armed : undefined;
      if (fault !== undefined) this.#armed = undefined;
      losesReply ||= fault === "lose-reply";
      if (fault === "lose-request") client.destroy();
      else if (fault !== "ignore") server.write(data);
    });
    server.on("data", (data) => (losesReply ? client.destroy() : client.write(data)));
  }
}
