import { spawn } from "node:child_process";
import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { describe, expect, it, onTestFinished } from "vitest";
import { socketOwner } from "./socket-owners.ts";

const CONNECTIONS = 20;

/** Starts processes that each open several connections and send their own pid on them. */
async function connectedClients(count: number, send: "write" | "end"): Promise<{ socket: Socket; pid: number }[]> {
  const server = createServer({ allowHalfOpen: true }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const program = `setInterval(() => {}, 1000);
    for (let i = 0; i < ${CONNECTIONS}; i += 1)
      require("node:net").connect(${(server.address() as AddressInfo).port}, "127.0.0.1").${send}(String(process.pid));`;
  const children = Array.from({ length: count }, () => spawn(process.execPath, ["-e", program], { stdio: "ignore" }));
  const clients: { socket: Socket; pid: number }[] = [];
  onTestFinished(() => {
    for (const { socket } of clients) socket.destroy();
    for (const child of children) child.kill();
    server.close();
  });
  return await new Promise((resolve) =>
    server.on("connection", (socket) =>
      socket.once("data", (pid) => {
        if (clients.push({ socket, pid: Number(String(pid)) }) === count * CONNECTIONS) resolve(clients);
      }),
    ),
  );
}

const ownerOf = async ({ remotePort = 0, localPort = 0 }: Socket): Promise<number | undefined> =>
  (await socketOwner(remotePort, localPort))?.pid;

describe.runIf(process.platform === "linux")("socketOwner", () => {
  it("tells processes apart, and answers in order, when lookups arrive during a scan", async () => {
    const clients = await connectedClients(3, "write");
    const found: (number | undefined)[] = [];
    const lookups: Promise<unknown>[] = [];
    for (const { socket } of clients) {
      lookups.push(ownerOf(socket).then((pid) => found.push(pid)));
      await new Promise((resolve) => setImmediate(resolve));
    }
    await Promise.all(lookups);
    expect(found).toEqual(clients.map(({ pid }) => pid));
  });

  it("finds a client that has finished sending, and none for a socket that does not exist", async () => {
    const clients = await connectedClients(1, "end");
    const [missing, ...found] = await Promise.all([socketOwner(0, 0), ...clients.map(({ socket }) => ownerOf(socket))]);
    expect(missing).toBeNull();
    expect(found).toEqual(clients.map(({ pid }) => pid));
  });
});
