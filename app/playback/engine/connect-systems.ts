/**
 * An engine that can also run users' programs. It begins as an ordinary worker. The first call that needs the runtime
 * fails before it has changed anything, and is repeated in a worker that has it. That worker gets all later calls,
 * except those for the runs that the first one has open.
 */
import { type Coordinator, missingLibrariesIn } from "../../../engine/index.ts";
import { connectProgram } from "./connect-program.ts";
import type { Engine } from "./engine.ts";
import type { GuestEngine } from "./guest-engine.ts";

type Calls = Readonly<Record<string, ((...args: unknown[]) => Promise<unknown>) | undefined>>;

export async function connectSystems(
  program: string,
  fallback?: Parameters<typeof connectProgram>[2],
): Promise<Engine> {
  const plain = await connectProgram("systems", program, fallback);
  const calls = plain.coordinator as unknown as Calls;
  const runsWithoutProgram = new Set<unknown>();
  let guest: GuestEngine | undefined;
  let isDisposed = false;

  async function call(name: string, args: unknown[]): Promise<unknown> {
    try {
      if (guest?.isReady && !runsWithoutProgram.has(args[0])) return await guest.call(name, args);
      const result = await calls[name]?.(...args);
      if (name === "open") runsWithoutProgram.add(args[0]);
      return result;
    } catch (error) {
      const libraries = missingLibrariesIn(error);
      if (libraries === null) throw error;
      const { GuestEngine } = await import("./guest-engine.ts");
      if (isDisposed) throw error;
      if (guest?.hasFailed) guest = undefined;
      await (guest ??= new GuestEngine(program)).load(libraries);
      return await guest.call(name, args);
    }
  }

  const get = (_: Coordinator, name: string): unknown =>
    name === "then" || calls[name] === undefined ? undefined : (...args: unknown[]) => call(name, args);
  return {
    ...plain,
    coordinator: new Proxy({} as Coordinator, { get }),
    dispose() {
      isDisposed = true;
      plain.dispose();
      guest?.dispose();
    },
  };
}
