import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type LoadedEngine, loadGuestEngine } from "../../engine/guest/engine.ts";
import { installGuestEngine } from "../../engine/labs/own/installed.ts";

/** Lets the labs of this thread run users' programs. @param folder the files that `scripts/build/commands.ts` writes */
export async function installRuntime(folder: string): Promise<LoadedEngine> {
  const wasm = readFileSync(join(folder, "guest.wasm"));
  const engine = await loadGuestEngine({ ...JSON.parse(readFileSync(join(folder, "guest.json"), "utf8")), wasm });
  installGuestEngine(engine);
  return engine;
}
