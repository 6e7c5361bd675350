/** What suites need that put their questions to a real server, too: it listens on this machine, and takes its time. */
import { createServer } from "node:net";

const RECENT_PORTS_MAX = 2_000;
const recentPorts: number[] = [];

/** A port that nobody had a moment ago. A recent one is not given out again: its server may only be down for a while. */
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

/** Looks again and again. @returns whether it came within so many milliseconds */
export async function until(condition: () => boolean | Promise<boolean>, withinMs: number): Promise<boolean> {
  const end = Date.now() + withinMs;
  for (;;) {
    // One look after the other.
    // oxlint-disable-next-line no-await-in-loop
    if (await condition()) return true;
    if (Date.now() > end) return false;
    // oxlint-disable-next-line no-await-in-loop
    await pause(10);
  }
}
