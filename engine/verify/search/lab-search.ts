/**
 * Searches a lock lab for failures. It runs the lab once without faults, takes a checkpoint at each site, and continues
 * from there with each fault.
 */
import { present } from "../../base/assert.ts";
import { rngFor } from "../../base/rng.ts";
import { assertLab, type LabConfig } from "../../labs/config.ts";
import type { RunSpec } from "../../scenario/config.ts";
import type { SystemRegistry } from "../../scenario/registry.ts";
import { Counterexamples } from "./lab-counterexamples.ts";
import { type LabCheckpoint, LabExecution } from "./lab-execution.ts";
import { checkedIn } from "./lab-monitor.ts";
import { faultsAt, kindsOf, programOfClient, victimsOf } from "./lab-plan.ts";
import { timingOf } from "./lab-timing.ts";
import type { LabCell, LabFault, LabPlan, LabSearchRequest, LabSearchUpdate, LabTrialResult } from "./lab-types.ts";
import { type Visit, visitKey } from "./lab-visits.ts";
import { runSearch } from "./search.ts";

/** About this many pairs are sampled, and at least one for each single fault. */
const PAIRS = 2_000;

/** Computes without yielding to the event loop. To cancel it, terminate its worker. */
export async function searchLab(
  registry: SystemRegistry,
  { spec, pairs = false }: LabSearchRequest,
  emit: (update: LabSearchUpdate) => void,
): Promise<void> {
  const { lab } = spec.config;
  if (lab === undefined) throw new RangeError("Only a run with a lock lab can be searched.");
  assertLab(lab);
  const survey = new LabExecution(registry, spec, { recordsVisits: true });
  const baseline = survey.run([]);
  const visits = survey.recorder?.visits ?? [];
  const singles = faultsAt(lab, visits, survey.simulation.now);
  const pairsEach = pairs ? Math.ceil(PAIRS / Math.max(1, singles.length)) : null;
  emit({ is: "plan", plan: planOf(lab, baseline, visits, singles, pairsEach) });

  const counterexamples = new Counterexamples(registry, emit);
  counterexamples.offer(baseline);
  const fork = forksOf(registry, spec, visits, singles);
  const trials =
    pairsEach === null ? singles.map((fault) => [fault] as const) : pairsOf(spec, singles, pairsEach, fork);
  await runSearch(trials, {
    run(faults): LabTrialResult {
      if (pairs && faults.length < 2) return { trial: { spec, faults }, status: "not-tested", failures: [] };
      return fork(faults[0]).run(faults);
    },
    onResult({ outcome }) {
      emit({ is: "result", result: outcome });
      counterexamples.offer(outcome);
    },
  });
}

type Fork = (at: LabFault, recordsVisits?: boolean) => LabExecution;

function forksOf(registry: SystemRegistry, spec: RunSpec, visits: readonly Visit[], faults: readonly LabFault[]): Fork {
  const keyOf = ({ client, step, nth }: Visit | LabFault): string => `${visitKey(client, step)} ${nth}`;
  const wanted = new Set(faults.map(keyOf));
  const checkpoints = new Map<string, LabCheckpoint>();
  const execution = new LabExecution(registry, spec);
  for (const visit of visits.filter((one) => wanted.has(keyOf(one)))) {
    execution.runTo(visit);
    checkpoints.set(keyOf(visit), execution.checkpoint());
  }
  return (at, recordsVisits = false) =>
    new LabExecution(registry, spec, { from: present(checkpoints.get(keyOf(at)), "a checkpoint"), recordsVisits });
}

/**
 * Draws second faults from the run with the first fault, so that they also land on error paths. If no step follows the
 * first fault, it is yielded alone.
 */
function* pairsOf(
  spec: RunSpec,
  singles: readonly LabFault[],
  count: number,
  fork: Fork,
): Generator<readonly [LabFault, ...LabFault[]]> {
  const lab = present(spec.config.lab, "a lock lab");
  const rng = rngFor(spec.seed, "fault-pairs");
  for (const first of singles) {
    const survey = fork(first, true);
    survey.run([first]);
    const injectedAt = survey.injected[0]?.at ?? survey.simulation.now;
    const later = (survey.recorder?.visits ?? []).filter(({ at }) => at > injectedAt);
    const seconds = faultsAt(lab, later, survey.simulation.now);
    for (let i = 0; i < count; i += 1) yield [first, ...seconds.splice(rng.below(Math.max(1, seconds.length)), 1)];
  }
}

/** @param pairsEach the number of second faults for each first one, or null for single faults */
function planOf(
  lab: LabConfig,
  baseline: LabTrialResult,
  visits: readonly Visit[],
  singles: readonly LabFault[],
  pairsEach: number | null,
): LabPlan {
  const victims = victimsOf(lab);
  const cells = new Map<string, LabCell>();
  for (const { program, step, kind } of singles) {
    const key = `${program} ${step} ${kind}`;
    cells.set(key, { program, step, kind, runs: (cells.get(key)?.runs ?? 0) + (pairsEach ?? 1) });
  }
  const reached = new Map(
    visits
      .filter(({ client }) => victims.includes(client))
      .map(({ client, step }) => ({ program: programOfClient(lab, client), step }))
      .map((one) => [`${one.program} ${one.step}`, one]),
  );
  const { short, medium, long, progressBound } = timingOf(lab);
  const runs = singles.length * (pairsEach ?? 1);
  return {
    baseline,
    kinds: kindsOf(lab),
    checked: checkedIn(lab),
    reached: [...reached.values()],
    cells: [...cells.values()],
    runs,
    possibleRuns: pairsEach === null ? runs : Math.max(runs, (singles.length * (singles.length - 1)) / 2),
    victims,
    durations: [...new Set([short, medium, long])],
    progressBound,
  };
}
