/** Runs one trial from the start, with the recording that replays it. */
import type { SystemRegistry } from "../../scenario/registry.ts";
import { TraceHash } from "../../trace/hash.ts";
import { LabExecution } from "./lab-execution.ts";
import type { LabTrial, LabTrialRun } from "./lab-types.ts";

export function runTrial(registry: SystemRegistry, { spec, faults }: LabTrial): LabTrialRun {
  const hash = new TraceHash();
  const execution = new LabExecution(registry, spec, { listener: (traced) => hash.add(traced) });
  const result = execution.run(faults);
  const { sim, commands } = execution.simulation;
  return {
    ...result,
    injected: execution.injected,
    history: execution.monitor.history(sim.now),
    recording: { spec, commands, n: sim.n, at: sim.now, hash: hash.digits() },
  };
}
