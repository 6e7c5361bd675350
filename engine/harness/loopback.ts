/** Helpers for suites that run real servers on this machine: free ports, sleeping and polling. */
import { createServer } from "node:net";

const RECENT_PORTS_MAX = 2_000;
const recentPorts: number[] = [];

/** A port that was free a moment ago. Recent ports are not reused, because their servers may only be restarting. */
export async function freePort(): Promise<number> {
  const port = await unboundPort();
  if (recentPorts.includes(port)) return await freePort();
  if (recentPorts.push(port) > RECENT_PORTS_MAX) recentPorts.shift();
  return port;
}

function unboundPort(): Promise<number> {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.once("error", reject);
    server.listen(0, "127.0.0.1", () => {
      const address = server.address();
      server.close(() => resolve(typeof address === "object" && address !== null ? address.port : 0));
    });
  });
}

export function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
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
    // oxlint-disable-next-line no-await-in-loop
    if (await condition()) return true;
    if (Date.now() > end) return false;
    // oxlint-disable-next-line no-await-in-loop
    await pause(10);
  }
}
