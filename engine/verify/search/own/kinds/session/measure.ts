/** Finds the advisory lock of a user's program on PostgreSQL. */
import { type Micros, SECOND } from "../../../../../base/units.ts";
import type { LabConfig } from "../../../../../labs/config.ts";
import type { Untested } from "../../../../../labs/own/source.ts";
import type { SystemRegistry } from "../../../../../scenario/registry.ts";
import type { LabView } from "../../../../../trace/lab-view.ts";
import { endOf } from "../../facts.ts";
import { historyOf, type OwnRun, runBehindHolder, timeToEnter } from "../../runs.ts";
import type { FoundLock } from "../rules.ts";

/** Faults that outlasted a longer timeout would make every run slow. */
const TIMEOUT_MAX: Micros = 60 * SECOND;

const isHeldAtEntry = ({ believed, held }: LabView): boolean =>
  believed.every(({ from }) => held.some((hold) => hold.from <= from && from < endOf(hold)));

export function advisoryLockAmong(
  registry: SystemRegistry,
  blank: LabConfig,
  candidates: readonly LabConfig[],
  runs: readonly OwnRun[],
): FoundLock | Untested {
  const keyed = advisoryLabAmong(registry, blank, candidates, runs);
  if (keyed === undefined) return { keyed: blank, holder: "none" };
  return "untested" in keyed ? keyed : { keyed, holder: "key", ttl: idleTimeoutIn(keyed, runs) };
}

/** Returns the candidate that follows the lock, or undefined if nothing keeps a rival out. */
function advisoryLabAmong(
  registry: SystemRegistry,
  blank: LabConfig,
  candidates: readonly LabConfig[],
  runs: readonly OwnRun[],
): LabConfig | Untested | undefined {
  const find = (fits: (history: LabView) => boolean): LabConfig | undefined =>
    candidates.find((lab) => runs.every(({ events }) => fits(historyOf(lab, events))));
  const found = find(isHeldAtEntry);
  if (found !== undefined) return found;
  const entry = Math.max(...runs.map((run) => timeToEnter(blank, run)));
  const { believed } = runBehindHolder(registry, blank, entry, entry + SECOND / 4).history;
  // Following a lock that comes too late, or ends too soon, shows the line at fault.
  if (believed.length > 1) return find(({ held }) => held.length > 0);
  return {
    untested: "The program holds no advisory lock in its section. Row locks and lock tables are not supported here.",
    line: 0,
  };
}

/** The server's timeout for an idle holder, if the program sets one. The faults must outlast it, as they do a TTL. */
function idleTimeoutIn(lab: LabConfig, runs: readonly OwnRun[]): Micros | undefined {
  const leases = runs.flatMap(({ events }) => historyOf(lab, events).held.flatMap((hold) => hold.leases ?? []));
  const timeout = Math.min(...leases.flatMap(({ span }) => span ?? []));
  return timeout <= TIMEOUT_MAX ? timeout : undefined;
}

/** A session that does not time out during long work keeps its lock as a renewal would. */
export const outlastsWork = ({ history }: OwnRun): boolean => history.held.every(({ ending }) => ending !== "expired");
