/** Helpers for suites that run real servers on this machine: free ports and polling. */
import { once } from "node:events";
import { type AddressInfo, createServer, type Server } from "node:net";
import { setTimeout } from "node:timers/promises";

const RECENT_PORTS_MAX = 2_000;
const recentPorts: number[] = [];

/** A port that was free a moment ago. Recent ports are not reused, because their servers may only be restarting. */
export async function freePort(): Promise<number> {
  const server = createServer();
  const port = await listen(server);
  await once(server.close(), "close");
  if (recentPorts.includes(port)) return await freePort();
  if (recentPorts.push(port) > RECENT_PORTS_MAX) recentPorts.shift();
  return port;
}

/** Listens on a port that the operating system chooses, and returns that port. */
export async function listen(server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  return (server.address() as AddressInfo).port;
}

/**
 * Polls the condition.
 *
 * @returns whether it became true in time
 */
export async function until(condition: () => boolean | Promise<boolean>, withinMs: number): Promise<boolean> {
  const end = Date.now() + withinMs;
  for (;;) {
    // Polls are sequential.
    if (await condition()) return true;
    if (Date.now() > end) return false;
    await setTimeout(10);
  }
}
