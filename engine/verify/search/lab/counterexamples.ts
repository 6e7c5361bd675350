/** Shrinks a failing run to the fewest clients, and then the fewest faults. */
import { present } from "../../../base/assert.ts";
import { clientIds, type LabConfig } from "../../../labs/config.ts";
import type { SystemRegistry } from "../../../run/registry.ts";
import type { ProcessId } from "../../../bus/command.ts";
import { minimize } from "../../minimize.ts";
import { LabExecution } from "./execution.ts";
import type { LabFailure, LabTrial } from "../lab-types.ts";

/** The result fails in the same way, so it is still an example of its cell. */
export function shrink(registry: SystemRegistry, trial: LabTrial, failure: LabFailure): LabTrial {
  const isSame = ({ kind, cause, isUnavoidable }: LabFailure): boolean =>
    kind === failure.kind && cause === failure.cause && isUnavoidable === failure.isUnavoidable;
  const fails = ({ spec, faults, setup }: LabTrial): boolean =>
    new LabExecution(registry, spec, { setup }).run(faults).failures.some(isSame);
  const failsWith = (clients: readonly ProcessId[]): boolean => fails(withClients(trial, clients));
  const involved = involvedIn(trial, failure);
  const without = (ids: readonly ProcessId[], from: number, to: number): ProcessId[] =>
    ids.filter((id, i) => i < from || i >= to || involved.includes(id));
  const small = withClients(
    trial,
    failsWith(involved) ? involved : minimize(clientIds(labOf(trial)), failsWith, without),
  );
  if (small.faults.length < 2) return small;
  return small.faults.map((fault) => ({ ...small, faults: [fault] })).find(fails) ?? small;
}

const labOf = ({ spec }: LabTrial): LabConfig => present(spec.config.lab, "the trial's lab");

function involvedIn(trial: LabTrial, { client, other }: LabFailure): ProcessId[] {
  const named = new Set([client, other, ...trial.faults.map((fault) => fault.client)]);
  return clientIds(labOf(trial)).filter((id) => named.has(id));
}

/** Ids follow from positions, so the remaining clients are renumbered. */
function withClients(trial: LabTrial, kept: readonly ProcessId[]): LabTrial {
  const { spec, faults } = trial;
  const lab = labOf(trial);
  const ids = clientIds(lab);
  const clients = lab.clients.filter((_, i) => kept.includes(ids[i] as ProcessId));
  return {
    ...trial,
    spec: { ...spec, config: { ...spec.config, lab: { ...lab, clients } } },
    faults: faults.map((fault) => ({ ...fault, client: ids[kept.indexOf(fault.client)] as ProcessId })),
  };
}
