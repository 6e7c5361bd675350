/** Runs one trial from the start, with the recording that replays it. */
import { accountIn } from "../../systems/all/account.ts";
import { Fold } from "../../scenario/fold/fold.ts";
import type { SystemRegistry } from "../../scenario/registry.ts";
import { TraceHash } from "../../trace/hash.ts";
import { LabExecution } from "./lab-execution.ts";
import type { LabTrial, LabTrialRun } from "./lab-types.ts";

export function runTrial(registry: SystemRegistry, { spec, faults, setup }: LabTrial): LabTrialRun {
  const hash = new TraceHash();
  const fold = new Fold(spec.config, registry.parts(spec.config, null, spec.engine), undefined, true);
  const execution = new LabExecution(registry, spec, {
    setup,
    listener(traced) {
      hash.add(traced);
      fold.add(traced);
    },
  });
  const result = execution.run(faults);
  const { sim, commands } = execution.simulation;
  fold.settle(sim.now, sim.n, null);
  return {
    ...result,
    injected: execution.injected,
    account: accountIn(fold.keyframe()).account,
    recording: { spec, commands, n: sim.n, at: sim.now, hash: hash.digits() },
  };
}
