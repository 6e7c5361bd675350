/**
 * A user's program as part of a lab. The runtime is large and loads asynchronously, so the labs do not import it: a host
 * installs it before it opens such a run.
 */
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../sim/command.ts";
import type { Env, Process } from "../../sim/process.ts";

/** In characters. */
export const SOURCE_MAX = 32_768;

/**
 * How the servers show who holds the lock: by its key, by the oldest key under it, or not at all. `none` is a program
 * that lets a rival in at once.
 */
export const HOLDERS = ["key", "prefix", "unknown", "none"] as const;

/** Everything but the text is measured by `ownLab`, and stored so that a saved run does not depend on measuring again. */
export interface LabSource {
  readonly text: string;
  /** The versions of the runtime and its libraries. */
  readonly runtime: Readonly<Record<string, string>>;
  readonly holder: (typeof HOLDERS)[number];
  /** The section does not call `work()`, so the search cannot change its length. */
  readonly hasFixedWork: boolean;
  /** The Redis addresses that it connects to. With independent servers, the nth stands for the nth server. */
  readonly addresses: readonly string[];
}

/** Always true for a built-in program. */
export const isHolderShown = (source: LabSource | undefined): boolean =>
  source === undefined || source.holder === "key" || source.holder === "prefix";

/** A step of a user's program is labelled `LINE NAME`. */
export const lineOfStep = (step: string): number | null => Number.parseInt(step, 10) || null;

export interface OwnClientConfig {
  readonly source: LabSource;
  readonly name: string;
  readonly work: Micros;
  /** The sections that the program enters when it is alone. */
  readonly rounds: number;
  readonly startAt: Micros;
  readonly stepTime: Micros;
  readonly resource: ProcessId;
  readonly servers: readonly ProcessId[];
  readonly system: string;
  readonly isIndependent: boolean;
}

export interface GuestEngine {
  readonly runtime: LabSource["runtime"];
  client(config: OwnClientConfig, env: Env): Process;
}

let installed: GuestEngine | undefined;

export function installGuestEngine(engine: GuestEngine): void {
  installed = engine;
}

export function guestEngine(): GuestEngine {
  if (installed === undefined) throw new Error("This run has a program of its own, which only `lockstep check` runs.");
  return installed;
}
