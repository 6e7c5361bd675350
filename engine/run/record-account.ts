import type { Micros } from "../base/units.ts";
import { accountIn } from "../systems/all/account.ts";
import type { Account } from "../trace/account.ts";
import type { RecordedStory } from "./cases/case.ts";
import { RunExecution } from "./execution.ts";
import { NO_LIMIT } from "./position.ts";
import type { SystemRegistry } from "./registry.ts";

export interface RecordedAccount {
  readonly account: Account;
  /** The run's first invariant violation. */
  readonly broken?: { readonly at: Micros } | undefined;
}

/** Replays a run for its whole account, of which a live run keeps only the latest part. */
export function recordAccount(
  registry: SystemRegistry,
  { spec, commands }: RecordedStory,
  until: Micros,
): RecordedAccount {
  const live = new RunExecution(spec, null, registry, { hashes: false, isComplete: true });
  while (live.replayOne(commands, { n: NO_LIMIT, at: until, commands: NO_LIMIT }));
  const { violation } = live.checks;
  live.fold.settle(until, live.sim.n, violation);
  return { account: accountIn(live.fold.keyframe()).account, ...(violation && { broken: { at: violation.at } }) };
}
