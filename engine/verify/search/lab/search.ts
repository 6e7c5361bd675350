/**
 * Searches a lock lab for failures. It runs each setup once without faults, takes a checkpoint at each site, and
 * continues from there with each fault. A job's results depend only on its index, so any worker can take any job.
 */
import { present } from "../../../base/assert.ts";
import { rngFor } from "../../../base/rng.ts";
import { goalOf, isLock } from "../../../labs/catalog.ts";
import { type Fencing, fencingOf, usesCounter, withFencing } from "../../../labs/config.ts";
import { assertLab } from "../../../labs/validation.ts";
import { isHolderShown } from "../../../labs/own/source.ts";
import type { RunSpec } from "../../../run/config.ts";
import type { SystemRegistry } from "../../../run/registry.ts";
import { knownBugsOf } from "../failing-cases.ts";
import { conditionOf } from "./conditions.ts";
import { rulesOf } from "../own/kinds/index.ts";
import { type ExecutionOptions, type LabCheckpoint, LabExecution } from "./execution.ts";
import { checkedIn } from "./monitor.ts";
import { endlessOf, FAULT_KINDS, faultsAt, programOfClient, shorterThan, victimsOf } from "./plan.ts";
import { type Probe, Probes } from "./probes.ts";
import { type LabSetupChoice, searchedLab, setupsOf, withLab } from "./setups.ts";
import { timingOf } from "./timing.ts";
import type { LabFault, LabPlan, LabSearchRequest, LabTrialResult } from "../lab-types.ts";
import { type Visit, visitKey } from "./visits.ts";

/** About this many pairs are sampled, and at least one for each job. */
const PAIRS = 2_000;
const WEAKER: Readonly<Record<Fencing, readonly Fencing[]>> = { off: [], writes: ["off"], reads: ["writes", "off"] };

const keyOf = ({ client, step, nth }: Visit | LabFault): string => `${visitKey(client, step)} ${nth}`;

/** One setup's run without faults, from which the runs with faults branch off. */
class Survey {
  readonly setup: LabSetupChoice;
  readonly spec: RunSpec;
  readonly baseline: LabTrialResult;
  readonly visits: readonly Visit[];
  readonly faults: readonly LabFault[];
  readonly hasTokens: boolean;
  readonly hasWrites: boolean;
  readonly #registry: SystemRegistry;
  #checkpoints: Map<string, LabCheckpoint> | null = null;

  constructor(registry: SystemRegistry, spec: RunSpec, setup: LabSetupChoice) {
    [this.#registry, this.setup, this.spec] = [registry, setup, withLab(spec, setup.lab)];
    const execution = new LabExecution(registry, this.spec, { setup: setup.name, recordsVisits: true });
    this.baseline = execution.run([]);
    this.visits = execution.recorder?.visits ?? [];
    const hasQuitters = setup.lab.source !== undefined && this.baseline.troubles.length > 0;
    this.faults = faultsAt(setup, this.visits, execution.simulation.now, hasQuitters);
    const { believed, resource } = execution.monitor.history(execution.simulation.now);
    this.hasWrites = Boolean(resource?.writes.length);
    // A user's program shows its token only to the counter.
    this.hasTokens = [...believed, ...(resource?.writes ?? [])].some(({ token }) => token !== null);
  }

  fork(at: LabFault, options: ExecutionOptions = {}): LabExecution {
    const { name: setup, lab } = this.setup;
    // A checkpoint cannot hold a condition. Such a setup has few faults, and all of them come early.
    const checkpoints = conditionOf(setup, lab) ? undefined : (this.#checkpoints ??= this.#takeCheckpoints());
    const from = checkpoints && present(checkpoints.get(keyOf(at)), "a checkpoint");
    return new LabExecution(this.#registry, this.spec, { setup, from, ...options });
  }

  #takeCheckpoints(): Map<string, LabCheckpoint> {
    const wanted = new Set(this.faults.map(keyOf));
    const execution = new LabExecution(this.#registry, this.spec);
    return new Map(
      this.visits
        .filter((visit) => wanted.has(keyOf(visit)))
        .map((visit) => {
          execution.runTo(visit);
          return [keyOf(visit), execution.checkpoint()];
        }),
    );
  }
}

export class LabSearch {
  readonly plan: LabPlan;
  readonly #registry: SystemRegistry;
  readonly #jobs: readonly (readonly [Survey, LabFault])[];
  readonly #probes: Probes | undefined;
  /** These jobs come before the others. */
  readonly #firstJobs: readonly Probe[];
  readonly #hasPairs: boolean;

  constructor(registry: SystemRegistry, { spec, pairs = false, only }: LabSearchRequest) {
    if (spec.config.lab === undefined) throw new RangeError("Only a run with a lock lab can be searched.");
    assertLab(spec.config.lab);
    const { source } = spec.config.lab;
    const lab = searchedLab({ ...spec.config.lab, ...(source && { source: { ...source, isTerse: true } }) });
    const surveys = setupsOf(lab).map((setup) => new Survey(registry, spec, setup));
    [this.#registry, this.#hasPairs] = [registry, pairs];
    const isWanted = ({ fault }: { readonly fault: LabFault }): boolean => only?.includes(fault.kind) ?? true;
    const usual = surveys[0]?.setup.lab;
    this.#probes = usual && isLock(lab.system) && !pairs ? new Probes(registry, spec, usual) : undefined;
    this.#firstJobs = this.#probes?.all.filter(isWanted) ?? [];
    // The setups take turns, so that the most promising faults of each come early.
    this.#jobs = surveys
      .flatMap((survey) => survey.faults.map((fault, i) => ({ survey, fault, turn: i / survey.faults.length })))
      .filter(isWanted)
      .sort((a, b) => a.turn - b.turn)
      .map(({ survey, fault }) => [survey, fault]);
    const isShortened = surveys.length > 0 && surveys[0]?.setup.lab !== lab;
    const reached = surveys.flatMap(({ setup, visits }) =>
      visits
        .filter(({ client }) => victimsOf(setup).includes(client))
        .map(({ client, step }) => ({ program: programOfClient(setup.lab, client), step })),
    );
    this.plan = {
      baselines: [
        ...(isShortened ? [new LabExecution(registry, withLab(spec, lab), { setup: "given" }).run([])] : []),
        ...surveys.map(({ baseline }) => baseline),
        ...(this.#probes?.baselines ?? []),
      ],
      kinds: FAULT_KINDS,
      checked: checkedIn(lab),
      reached: [...new Map(reached.map((one) => [`${one.program} ${one.step}`, one])).values()],
      jobs: [...this.#firstJobs.map(({ fault }) => fault), ...this.#jobs.map(([, fault]) => fault)].map(
        ({ program, step, kind }) => ({ program, step, kind }),
      ),
      knownBugs: knownBugsOf(lab),
      hasCounter: lab.source
        ? surveys.some(({ hasWrites }) => hasWrites)
        : !isLock(lab.system) || lab.clients.some((_, i) => usesCounter(lab, i)),
      hasTokens: surveys.some(({ hasTokens }) => hasTokens),
      ...(lab.source && { holder: lab.source.holder }),
      ...(!isHolderShown(lab.source) && rulesOf(lab).needsHolder && { isHolderHidden: true }),
      progressBound: timingOf(lab).progressBound,
    };
  }

  get probeCount(): number {
    return this.#firstJobs.length;
  }

  /** @param mayCut the caller then repeats `jobsToRepeat` without it */
  run(job: number, mayCut = false): LabTrialResult[] {
    const probe = this.#firstJobs[job];
    if (probe !== undefined) return [present(this.#probes, "probes").run(probe)];
    const [survey, fault] = present(this.#jobs[job - this.#firstJobs.length], `job ${job}`);
    const results = this.#hasPairs ? this.#runPairs(survey, fault, job) : this.#runSingles(survey, fault, mayCut);
    const failsAnyway = survey.baseline.failures.map(({ kind }) => kind);
    return failsAnyway.length === 0 ? results : results.map((result) => ({ ...result, failsAnyway }));
  }

  #runSingles(survey: Survey, longest: LabFault, mayCut: boolean): LabTrialResult[] {
    const { lab } = survey.setup;
    const lead = survey.fork(longest, { mayCut });
    const { result: last, branch } = lead.runBranching(longest);
    const [injected] = lead.injected;
    const shorter = injected ? shorterThan(injected, lab, lead.monitor.history(lead.simulation.now)) : [];
    const results = shorter.map((fault) => {
      const isShared = branch !== undefined && (fault.duration ?? 0) > branch.elapsed;
      const execution = survey.fork(fault, { mayCut, ...(isShared && { from: branch.from }) });
      const result = isShared ? execution.resume(fault, branch) : execution.run([fault]);
      // A write that lands between a rival's read and its write is the one that weaker fencing lets through.
      const isSaved = fault.until === "read" && execution.monitor.history(execution.simulation.now).resource?.refused;
      // A user's program chooses its own fencing.
      return isSaved && lab.source === undefined ? { ...result, failsWith: this.#failsWith(survey, fault) } : result;
    });
    // If the rivals got past the longest fault, they get past one that never ends too.
    const endless =
      injected && goalOf(lab.system) !== "listing" && lead.monitor.wasBlockedBy(injected) && endlessOf(longest);
    return [...results, last, ...(endless ? [survey.fork(endless, { mayCut }).run([endless])] : [])];
  }

  #failsWith({ spec, setup: { name, lab } }: Survey, fault: LabFault): Fencing[] {
    return WEAKER[fencingOf(lab)].filter((fencing) => {
      const { failures } = new LabExecution(this.#registry, withLab(spec, withFencing(lab, fencing)), {
        setup: name,
      }).run([fault]);
      return failures.some(({ kind }) => kind === "stale-write");
    });
  }

  /** Draws second faults from the run with the first fault, so that they also land on error paths. */
  #runPairs(survey: Survey, first: LabFault, job: number): LabTrialResult[] {
    const lead = survey.fork(first, { recordsVisits: true });
    lead.run([first]);
    const injectedAt = lead.injected[0]?.at ?? lead.simulation.now;
    const later = (lead.recorder?.visits ?? []).filter(({ at }) => at > injectedAt);
    const seconds = faultsAt({ ...survey.setup, name: "given" }, later, lead.simulation.now);
    const rng = rngFor(survey.spec.seed, `fault-pairs ${job}`);
    return Array.from({ length: Math.min(seconds.length, Math.ceil(PAIRS / this.#jobs.length)) }, () =>
      survey.fork(first).run([first, ...seconds.splice(rng.below(seconds.length), 1)]),
    );
  }
}
