/** One run of a lab search, from the start or from a checkpoint of the run without faults. */
import { present } from "../../../base/assert.ts";
import { type Micros, SECOND } from "../../../base/units.ts";
import { type LabConfig, serverIds } from "../../../labs/config.ts";
import type { RunSpec } from "../../../run/config.ts";
import type { SystemRegistry } from "../../../run/registry.ts";
import { LINK_LIMITS } from "../../../run/run-file.ts";
import type { Command, ProcessId } from "../../../bus/command.ts";
import type { TraceEvent } from "../../../bus/events.ts";
import type { TraceListener } from "../../../bus/simulator.ts";
import type { Fault } from "../../fault.ts";
import type { FaultEvent } from "../../injector.ts";
import { Simulation, type SimulationCheckpoint } from "../../simulation.ts";
import { conditionOf } from "./conditions.ts";
import { faultOf, isEndless } from "../lab-faults.ts";
import { IdleSkipper, type IdleState } from "../lab-idle.ts";
import { LabMonitor, type MonitorCheckpoint } from "./monitor.ts";
import type { InjectedLabFault, LabFault, LabTrialResult, SetupName } from "../lab-types.ts";
import { visitKey, VisitRecorder } from "./visits.ts";

/** Every run must fit into a link. */
const EVENTS_MAX = LINK_LIMITS.events / 2;

interface Arrival {
  readonly nth: number;
  readonly at: Micros;
}

export interface LabCheckpoint {
  readonly simulation: SimulationCheckpoint;
  readonly monitor: MonitorCheckpoint;
  readonly idle: IdleState;
  readonly arrivals: ReadonlyMap<string, Arrival>;
}

/** The moment, during a client's fault, at which a rival got the lock. Longer faults share the run up to here. */
export interface Branch {
  readonly from: LabCheckpoint;
  /** Since the fault was injected. */
  readonly elapsed: Micros;
  readonly start: FaultEvent;
  readonly commands: readonly Command[];
}

export interface ExecutionOptions {
  readonly setup?: SetupName | undefined;
  /** It must not be later than the arrival that triggers the first fault. */
  readonly from?: LabCheckpoint | undefined;
  readonly recordsVisits?: boolean;
  /** Ends the run as soon as it seems stuck. See `lab-stalls.ts`. */
  readonly mayCut?: boolean;
  readonly listener?: TraceListener;
}

export class LabExecution {
  readonly simulation: Simulation;
  readonly monitor: LabMonitor;
  readonly recorder: VisitRecorder | null;
  readonly #spec: RunSpec;
  readonly #lab: LabConfig;
  readonly #idle: IdleSkipper;
  readonly #setup: SetupName | undefined;
  /** Each client's latest arrival at each step. */
  readonly #arrivals: Map<string, Arrival>;
  readonly #injected = new Map<Fault, LabFault>();
  #entries = 0;
  #cut: LabTrialResult["cut"];
  readonly #mayCut: boolean;

  constructor(
    registry: SystemRegistry,
    spec: RunSpec,
    { setup, from, recordsVisits, mayCut = false, listener }: ExecutionOptions = {},
  ) {
    this.#setup = setup;
    this.#mayCut = mayCut;
    this.#spec = spec;
    this.#lab = present(spec.config.lab, "a lock lab to search");
    this.#arrivals = new Map(from?.arrivals);
    this.#idle = new IdleSkipper(this.#lab, from?.idle);
    const onStateChange = (): void => this.monitor.onStateChange(this.simulation.now);
    const onEvent = (traced: TraceEvent): void => {
      this.#add(traced);
      this.#idle.add(traced);
      listener?.(traced);
    };
    const condition = conditionOf(setup, this.#lab);
    this.simulation = new Simulation(
      registry,
      { spec, faults: condition ? [condition] : [] },
      { listener: onEvent, onRound: onStateChange },
      from?.simulation,
    );
    this.simulation.injector.listener = onStateChange;
    this.simulation.injector.acceptsPermanent = true;
    this.monitor = new LabMonitor(this.#lab, this.simulation.injector, from?.monitor, spec.engine);
    this.recorder = recordsVisits ? new VisitRecorder(this.simulation.callIn, this.#lab.stepTime) : null;
  }

  get injected(): InjectedLabFault[] {
    const { events } = this.simulation.injector;
    return events.flatMap(({ phase, at, fault, targets }) => {
      const planned = this.#injected.get(fault);
      if (phase !== "start" || planned === undefined) return [];
      const until = events.find((other) => other.phase === "end" && other.fault === fault)?.at ?? null;
      return { fault: planned, at, until, targets };
    });
  }

  checkpoint(isAdopted = false): LabCheckpoint {
    const arrivals = new Map(this.#arrivals);
    return {
      simulation: this.simulation.checkpoint(isAdopted),
      monitor: this.monitor.checkpoint(),
      arrivals,
      idle: this.#idle.checkpoint(),
    };
  }

  /** Runs to the end of the round in which the client reaches the step for the nth time, or to the end of the run. */
  runTo({ client, step, nth }: Pick<LabFault, "client" | "step" | "nth">): Arrival | undefined {
    const key = visitKey(client, step);
    this.#runUntil(() => (this.#arrivals.get(key)?.nth ?? 0) >= nth);
    return this.#arrivals.get(key);
  }

  /** Injects the faults in order, and runs to the end. */
  run(faults: readonly LabFault[]): LabTrialResult {
    const isReached = faults.every((fault) => this.#inject(fault));
    return this.#finish(faults, isReached);
  }

  /** As `run`, and it notes where shorter forms of the fault can branch off. */
  runBranching(fault: LabFault): { readonly result: LabTrialResult; readonly branch: Branch | undefined } {
    const { simulation } = this;
    const { injector } = simulation;
    const isReached = this.#inject(fault);
    const injectedAt = simulation.now;
    const entries = this.#entries;
    this.#runUntil(() => this.#entries > entries);
    const [start, ...later] = injector.events;
    const isActive = fault.target === "client" && start && later.length === 0 && injector.healedAt === null;
    const branch = isActive
      ? { from: this.checkpoint(true), elapsed: simulation.now - injectedAt, start, commands: injector.activeCommands }
      : undefined;
    return { result: this.#finish([fault], isReached), branch };
  }

  /** Runs to the end. The execution must have been made from the branch's checkpoint. */
  resume(planned: LabFault, { start, commands, elapsed }: Branch): LabTrialResult {
    const { injector, now } = this.simulation;
    this.#injected.set(start.fault, planned);
    injector.adopt(start, commands, now - elapsed + present(planned.duration, "a duration"));
    return this.#finish([planned], true);
  }

  #finish(faults: readonly LabFault[], isReached: boolean): LabTrialResult {
    const trial = { spec: this.#spec, faults, ...(this.#setup && { setup: this.#setup }) };
    this.#runUntil();
    if (!isReached || this.injected.length < faults.length || this.#isTooLong)
      return {
        trial,
        status: "not-tested",
        ...(this.#isTooLong && { isTooLong: true }),
        failures: [],
        atRisk: [],
        troubles: [],
        work: { skipped: [], blocked: [], isForced: false, idle: 0, ttl: 0 },
      };
    const found = this.monitor.verdicts(this.simulation.now, this.injected);
    // A cut run can show a failure. It cannot show that there is none, or that a client never ends.
    const troubles = found.troubles.filter(({ ending }) => ending !== "never");
    const verdicts = this.#cut === undefined ? found : { ...found, cut: this.#cut, atRisk: [], troubles };
    return { trial, status: verdicts.failures.some((one) => !one.isUnavoidable) ? "failed" : "passed", ...verdicts };
  }

  #inject(planned: LabFault): boolean {
    const arrival = this.runTo(planned);
    if (arrival?.nth !== planned.nth) return false;
    const { simulation } = this;
    if (planned.after > 0)
      this.#idle.runUntil(simulation, Math.max(simulation.now, arrival.at + planned.after), () => this.#isTooLong);
    const fault = faultOf(planned, this.#lab, simulation.now, this.#leader());
    this.#injected.set(fault, planned);
    if (isEndless(planned)) this.monitor.abandon(planned.client);
    return simulation.injector.inject(fault) === null;
  }

  get #isTooLong(): boolean {
    const { sim, commands } = this.simulation;
    return sim.n > EVENTS_MAX || commands.length > LINK_LIMITS.commands / 2;
  }

  #leader(): ProcessId {
    const { leader, lastElected } = this.simulation.state;
    return leader ?? lastElected ?? this.monitor.primary ?? present(serverIds(this.#lab)[0], "a server");
  }

  /** The end is reconsidered at whole seconds, so that it does not depend on the checkpoint that the run started from. */
  #runUntil(stop: () => boolean = () => false): void {
    const { simulation, monitor } = this;
    while (!stop()) {
      const isBoundary = simulation.now % SECOND === 0 && simulation.sim.nextAt > simulation.now;
      if (isBoundary && (simulation.now >= monitor.endsAt || this.#isTooLong)) return;
      if (isBoundary && this.#mayCut && this.injected.length > 0) this.#cut = monitor.stuckAt(simulation.now);
      if (this.#cut !== undefined) return;
      const end = isBoundary ? simulation.now + SECOND : Math.ceil(simulation.now / SECOND) * SECOND;
      this.#idle.runUntil(simulation, end, stop, () => monitor.endsAt);
    }
  }

  #add(traced: TraceEvent): void {
    this.monitor.add(traced);
    const { at, process: client, event } = traced;
    if (event.type === "lock-believes" && event.holds) this.#entries += 1;
    if (event.type !== "program-step" || event.waits !== null || client === null) return this.recorder?.add(traced);
    const { step, thread } = event;
    if (step === null) return this.recorder?.onArrival(client, thread, at);
    const key = visitKey(client, step);
    const nth = (this.#arrivals.get(key)?.nth ?? 0) + 1;
    this.#arrivals.set(key, { nth, at });
    const believes = this.monitor.believes(client);
    this.recorder?.onArrival(client, thread, at, {
      client,
      step,
      nth,
      at,
      believes,
      leftAt: null,
      request: null,
      awaitsReply: false,
    });
  }
}
