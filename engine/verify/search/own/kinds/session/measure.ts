/** Finds the advisory lock of a user's program on PostgreSQL. */
import { type Micros, SECOND } from "../../../../../base/units.ts";
import type { LabConfig } from "../../../../../labs/config.ts";
import type { Untested } from "../../../../../labs/own/source.ts";
import type { SystemRegistry } from "../../../../../run/registry.ts";
import type { LabView } from "../../../../../trace/lab-view.ts";
import { endOf } from "../../facts.ts";
import { historyOf, type OwnRun, runBehindHolder, timeToEnter } from "../../runs.ts";
import type { FoundLock } from "../rules.ts";

/** Faults that outlasted a longer timeout would make every run slow. */
const TIMEOUT_MAX: Micros = 60 * SECOND;

const isHeldAtEntry = ({ believed, held }: LabView): boolean =>
  believed.every(({ from }) => held.some((hold) => hold.from <= from && from < endOf(hold)));

/**
 * @param blank the program's lab, with an oracle that follows no lock yet
 * @param candidates the same lab once for each advisory lock that the program takes, with an oracle that follows it
 */
export function advisoryLockAmong(
  registry: SystemRegistry,
  blank: LabConfig,
  candidates: readonly LabConfig[],
  runs: readonly OwnRun[],
): FoundLock | Untested {
  const candidateThat = (fits: (history: LabView) => boolean): LabConfig | undefined =>
    candidates.find((lab) => runs.every(({ events }) => fits(historyOf(lab, events))));
  const following = (lab: LabConfig): FoundLock => ({ keyed: lab, holder: "key", ttl: idleTimeoutIn(lab, runs) });
  const heldAtEntry = candidateThat(isHeldAtEntry);
  if (heldAtEntry !== undefined) return following(heldAtEntry);
  if (keepsRivalOut(registry, blank, runs))
    return {
      untested: "The program holds no advisory lock in its section. Row locks and lock tables are not supported here.",
      line: 0,
    };
  // Following a lock that comes too late, or ends too soon, shows the line at fault.
  const heldAtAll = candidateThat(({ held }) => held.length > 0);
  return heldAtAll === undefined ? { keyed: blank, holder: "none" } : following(heldAtAll);
}

function keepsRivalOut(registry: SystemRegistry, lab: LabConfig, runs: readonly OwnRun[]): boolean {
  const entry = Math.max(...runs.map((run) => timeToEnter(lab, run)));
  return runBehindHolder(registry, lab, entry, entry + SECOND / 4).history.believed.length <= 1;
}

/** The server's timeout for an idle holder, if the program sets one. The faults must outlast it, as they do a TTL. */
function idleTimeoutIn(lab: LabConfig, runs: readonly OwnRun[]): Micros | undefined {
  const leases = runs.flatMap(({ events }) => historyOf(lab, events).held.flatMap((hold) => hold.leases ?? []));
  const timeout = Math.min(...leases.flatMap(({ span }) => span ?? []));
  return timeout <= TIMEOUT_MAX ? timeout : undefined;
}

/** A session that does not time out during long work keeps its lock as a renewal would. */
export const outlastsWork = ({ history }: OwnRun): boolean => history.held.every(({ ending }) => ending !== "expired");
