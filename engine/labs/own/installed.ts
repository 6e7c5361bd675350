/** The runtime for users' programs, which a host installs once it has loaded it. */
import { LIBRARIES, librariesIn, type Library } from "../../systems/all/libraries.ts";
import type { GuestEngine } from "./source.ts";

let installed: GuestEngine | undefined;

export function installGuestEngine(engine: GuestEngine): void {
  installed = engine;
}

const MISSING = "A program of the user's needs the runtime, with the libraries: ";

/** Throws unless the runtime and the program's libraries are loaded. The host can then load them, and call again. */
export function guestEngineFor(text: string): GuestEngine {
  const [engine, libraries] = [installed, librariesIn(text)];
  if (engine !== undefined && libraries.every((name) => engine.has(name))) return engine;
  throw new Error(MISSING + libraries.join(", "));
}

/** The libraries to load after this error, or null if it has another cause. Only its message survives a worker. */
export function missingLibrariesIn(error: unknown): Library[] | null {
  const names = error instanceof Error ? error.message.split(MISSING)[1]?.split(/[^\w-]+/) : undefined;
  return names === undefined ? null : LIBRARIES.filter((name) => names.includes(name));
}
