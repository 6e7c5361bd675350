/** Runs one trial from the start, with the recording that replays it. */
import { accountIn } from "../../../systems/all/account.ts";
import type { RunSpec } from "../../../run/config.ts";
import { Fold } from "../../../run/fold/fold.ts";
import type { SystemRegistry } from "../../../run/registry.ts";
import { TraceHash } from "../../../trace/hash.ts";
import { LabExecution } from "./execution.ts";
import { withLab } from "./setups.ts";
import type { LabTrial, LabTrialRun } from "../lab-types.ts";

function withFullTrace(spec: RunSpec): RunSpec {
  const { lab } = spec.config;
  if (lab?.source === undefined) return spec;
  const { isTerse: _, ...source } = lab.source;
  return withLab(spec, { ...lab, source });
}

export function runTrial(registry: SystemRegistry, trial: LabTrial): LabTrialRun {
  const [spec, { faults, setup }] = [withFullTrace(trial.spec), trial];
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
