/** Runs a scenario and checks its properties. */
import type { Micros } from "../base/units.ts";
import type { SystemRegistry } from "../run/registry.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import type { Recorded } from "../bus/command.ts";
import type { TraceListener, Simulator } from "../bus/simulator.ts";
import type { LabView } from "../trace/lab-view.ts";
import type { Checker } from "./checkers/checker.ts";
import { createChecker } from "./checkers/create.ts";
import type { Fault } from "./fault.ts";
import type { SkippedFault } from "./injector.ts";
import { LabObserver } from "./lab.ts";
import { isUnexpected, type PropertyVerdict, type Scenario } from "./scenario.ts";
import { Simulation } from "./simulation.ts";
import { isStateBoundary } from "./state.ts";

/** Generates faults during a run, for those that depend on it, such as dropping a message that is in flight. */
export interface DynamicFaultSource {
  /** On the scenario's clock. */
  readonly nextAt: Micros;
  next(sim: Simulator): Fault;
}

export interface RunOptions {
  readonly registry?: SystemRegistry | undefined;
  readonly listener?: TraceListener | undefined;
  readonly source?: DynamicFaultSource;
}

export interface ScenarioResult {
  /** Includes the faults that `source` injected, so it reproduces the run by itself. */
  readonly scenario: Scenario;
  readonly verdicts: readonly PropertyVerdict[];
  /** The verdicts that contradict the scenario's expectations. */
  readonly failures: readonly PropertyVerdict[];
  readonly injected: readonly Fault[];
  readonly skipped: readonly SkippedFault[];
  /** The recording: these commands replay the run up to event `n` and simulation time `at`. */
  readonly commands: readonly Recorded[];
  readonly n: number;
  readonly at: Micros;
  readonly events: number;
  readonly counts: Readonly<Record<string, number>>;
  readonly lab: LabView | null;
}

export function run(scenario: Scenario, { registry = ALL_SYSTEMS, listener, source }: RunOptions = {}): ScenarioResult {
  const { spec, startsAt = 0, endsAt, properties } = scenario;
  const lab = spec.config.lab === undefined ? null : new LabObserver(spec.config.lab, spec.engine);
  let events = 0;
  const simulation = new Simulation(registry, scenario, {
    clients: lab ?? undefined,
    listener(traced) {
      events += 1;
      lab?.add(traced);
      for (const checker of listening) checker.add?.(traced);
      if (isStateBoundary(traced)) observe();
      listener?.(traced);
    },
    onRound: observe,
  });
  const checkers: Checker[] = properties.map((property) => createChecker(property, scenario, simulation, lab));
  const listening = checkers.filter((checker) => "add" in checker);
  const observing = checkers.filter((checker) => checker.onStateChange !== undefined);
  let isOver = false;
  function observe(): void {
    for (const checker of observing) if (checker.onStateChange?.(simulation.now) === true) isOver = true;
  }

  const { injector, sim, commands } = simulation;
  injector.listener = observe;
  const faults = [...scenario.faults];
  while (simulation.runUntil(startsAt + Math.min(endsAt, source?.nextAt ?? endsAt), () => isOver)) {
    if (source === undefined || source.nextAt >= endsAt) break;
    const fault = source.next(sim);
    if (injector.inject(fault) === null) faults.push(fault);
  }
  injector.finish();

  const verdicts = properties.map((property, i): PropertyVerdict => {
    const result = (checkers[i] as Checker).result(sim.now);
    return typeof result === "string"
      ? { property, status: result, violation: null }
      : { property, status: "violated", violation: result };
  });
  return {
    scenario: { ...scenario, faults },
    verdicts,
    failures: verdicts.filter(isUnexpected),
    injected: injector.events.filter(({ phase }) => phase === "start").map(({ fault }) => fault),
    skipped: injector.skipped,
    commands,
    n: sim.n,
    at: sim.now,
    events,
    counts: Object.fromEntries(checkers.flatMap(({ counts = {} }) => Object.entries(counts))),
    lab: lab?.history(sim.now) ?? null,
  };
}
