/**
 * The text of the worker with all systems. The player's build replaces this file with one that downloads only the given
 * systems; see `scripts/vite/systems.ts`.
 */
export async function loadProgram(_systems?: readonly string[]): Promise<string> {
  return (await import("virtual:worker-program-site")).default;
}
