/** A user's program may behave differently on another runtime, and then its recorded commands no longer fit its run. */
import { guestEngineFor } from "../labs/own/installed.ts";
import { isOtherRuntime } from "../systems/all/libraries.ts";
import type { Branch, Branches } from "./branches.ts";
import type { RunSpec } from "./config.ts";
import { Diverged } from "./execution.ts";
import type { SystemRegistry } from "./registry.ts";
import { Run } from "./run.ts";

type CommandLog = Pick<Branch, "commands" | "n" | "at">;
export type StoredRun = CommandLog & Branches & { readonly spec: RunSpec };

/** False for a run of the current runtime, because its commands can only fail to fit if it is damaged. */
export function divergesOnThisRuntime(registry: SystemRegistry, run: StoredRun): boolean {
  const source = run.spec.config.lab?.source;
  if (source === undefined) return false;
  if (!isOtherRuntime(source.text, source.runtime, guestEngineFor(source.text).runtime)) return false;
  return ![run, ...(run.futures ?? [])].every((log) => fits(registry, run.spec, log));
}

function fits(registry: SystemRegistry, spec: RunSpec, log: CommandLog): boolean {
  const run = new Run(spec, log.commands, undefined, registry);
  const last = log.commands.at(-1);
  try {
    run.replay(log.n, log.at);
    // A run that was shared after going back has commands beyond its shared moment.
    if (last !== undefined && last.at > log.at) run.replay(last.n, last.at);
    return true;
  } catch (error) {
    if (error instanceof Diverged) return false;
    throw error;
  }
}
