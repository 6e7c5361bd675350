/** The text of the worker with all systems. The player's build replaces this file; see `scripts/vite/systems.mjs`. */
export async function loadProgram(): Promise<string> {
  return (await import("virtual:worker-program-site")).default;
}
