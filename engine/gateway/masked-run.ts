import { present } from "../base/assert.ts";
import type { SystemRegistry } from "../scenario/registry.ts";
import { markMessages } from "../scenario/marks.ts";
import { NO_LIMIT } from "../scenario/position.ts";
import { rerunCommands } from "../scenario/rerun.ts";
import { Run } from "../scenario/run.ts";
import type { RunToShare } from "../scenario/run-file.ts";
import { maskValues } from "./mask.ts";

type ReplayableRun = Pick<RunToShare, "spec" | "commands" | "at" | "n" | "hash">;

/**
 * Returns the run with masked values and its new hash. It is rerun, because masking can change a < or > comparison.
 */
export function maskedRun(registry: SystemRegistry, { spec, commands: given, at }: ReplayableRun): ReplayableRun {
  const request = { spec, commands: maskValues(markMessages(registry, spec, given)), at, eventsMax: NO_LIMIT };
  const { commands, n } = present(rerunCommands(registry, request), "a run without a limit");
  const run = new Run(spec, commands, NO_LIMIT, registry);
  run.replay(n, at);
  return { spec, commands, at, n, hash: run.hash };
}
