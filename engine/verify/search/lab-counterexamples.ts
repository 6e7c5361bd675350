/** Keeps the smallest counterexample for each kind of failure: the fewest faults, and then the fewest clients. */
import { present } from "../../base/assert.ts";
import { clientIds, type LabConfig } from "../../labs/config.ts";
import type { SystemRegistry } from "../../scenario/registry.ts";
import type { ProcessId } from "../../sim/command.ts";
import { minimize } from "../minimize.ts";
import { LabExecution } from "./lab-execution.ts";
import { runTrial } from "./lab-trial.ts";
import type { FailureKind, LabFailure, LabSearchUpdate, LabTrial, LabTrialResult } from "./lab-types.ts";

export class Counterexamples {
  readonly #registry: SystemRegistry;
  readonly #emit: (update: LabSearchUpdate) => void;
  readonly #best = new Map<FailureKind, LabTrial>();
  /** Shrinking costs several runs, and the runs of one cell shrink alike. */
  readonly #shrunkCells = new Set<string>();

  constructor(registry: SystemRegistry, emit: (update: LabSearchUpdate) => void) {
    this.#registry = registry;
    this.#emit = emit;
  }

  offer({ trial, failures }: LabTrialResult): void {
    for (const failure of failures) {
      const best = this.#best.get(failure.kind);
      const cell = [failure.kind, ...trial.faults.flatMap(({ kind, step }) => [kind, step])].join();
      const involved = involvedIn(trial, failure);
      const isPromising = best === undefined || isSmaller(withClients(trial, involved), best);
      if (!isPromising || this.#shrunkCells.has(cell)) continue;
      this.#shrunkCells.add(cell);
      const small = this.#shrink(trial, failure.kind, involved, best === undefined);
      if (best !== undefined && !isSmaller(small, best)) continue;
      this.#best.set(failure.kind, small);
      this.#emit({ is: "counterexample", failure: failure.kind, run: runTrial(this.#registry, small) });
    }
  }

  /** @param isThorough whether to look for the other clients that the failure needs, if `involved` are not enough */
  #shrink(trial: LabTrial, kind: FailureKind, involved: readonly ProcessId[], isThorough: boolean): LabTrial {
    const fails = ({ spec, faults }: LabTrial): boolean =>
      new LabExecution(this.#registry, spec).run(faults).failures.some((failure) => failure.kind === kind);
    const failsWith = (clients: readonly ProcessId[]): boolean => fails(withClients(trial, clients));
    const without = (ids: readonly ProcessId[], from: number, to: number): ProcessId[] =>
      ids.filter((id, i) => i < from || i >= to || involved.includes(id));
    let clients = clientIds(labOf(trial));
    if (involved.length < clients.length && failsWith(involved)) clients = involved;
    else if (isThorough) clients = minimize(clients, failsWith, without);
    const small = withClients(trial, clients);
    if (small.faults.length < 2) return small;
    return small.faults.map((fault) => ({ ...small, faults: [fault] })).find(fails) ?? small;
  }
}

const labOf = ({ spec }: LabTrial): LabConfig => present(spec.config.lab, "the trial's lab");

function involvedIn(trial: LabTrial, { client, other }: LabFailure): ProcessId[] {
  const named = new Set([client, other, ...trial.faults.map((fault) => fault.client)]);
  return clientIds(labOf(trial)).filter((id) => named.has(id));
}

function isSmaller(one: LabTrial, other: LabTrial): boolean {
  return (one.faults.length - other.faults.length || labOf(one).clients.length - labOf(other).clients.length) < 0;
}

/** Ids follow from positions, so the remaining clients are renumbered. */
function withClients(trial: LabTrial, kept: readonly ProcessId[]): LabTrial {
  const { spec, faults } = trial;
  const lab = labOf(trial);
  const ids = clientIds(lab);
  const clients = lab.clients.filter((_, i) => kept.includes(ids[i] as ProcessId));
  return {
    spec: { ...spec, config: { ...spec.config, lab: { ...lab, clients } } },
    faults: faults.map((fault) => ({ ...fault, client: ids[kept.indexOf(fault.client)] as ProcessId })),
  };
}
