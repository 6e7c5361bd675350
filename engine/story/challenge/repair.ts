/** Judges a "Fix it" challenge by a search: its cells must read "Held", and the clients must still do their work. */
import { inMicros, type Micros, SECOND } from "../../base/units.ts";
import type { LabConfig } from "../../labs/config.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { LabFaultKind, LabTrialResult } from "../../verify/search/lab-types.ts";
import { hasThrown, type PlacedCell, reportCardOf, type SearchResults } from "../../verify/search/report-card.ts";
import type { FixChallenge, Setting } from "./challenge.ts";
import { withChanges } from "./start.ts";

/** Without a fault, the lock may be unused for this long. Clients that take longer avoid each other by the clock. */
export const IDLE_MAX: Micros = 2 * SECOND;

/** The search shortens the work to fit a short TTL, but a repair has to leave room for all of it. */
const WORK: Micros = 1 * SECOND;

/** Not yet validated. */
export const labOfChoices = (lab: LabConfig, settings: readonly Setting[], chosen: readonly number[]): unknown =>
  settings.reduce<unknown>((sum, { choices }, i) => withChanges(sum, choices[chosen[i] ?? 0]?.lock ?? {}), lab);

/** The rows of the card that the search has to fill. */
export const faultsToSearch = ({ goals }: FixChallenge): LabFaultKind[] => [
  ...new Set(goals.flatMap(({ fault }) => (fault === "none" ? [] : fault))),
];

export type Shortfall = { readonly run: LabTrialResult } & (
  | {
      /** `keeps`: the lock is never released. `outlasts`: its TTL is too short. `WorkDone` describes the others. */
      readonly why: "throws" | "blocked" | "skips" | "forces" | "idle" | "keeps" | "outlasts";
      readonly client?: ProcessId | undefined;
    }
  | { readonly why: "long-ttl"; readonly ttl: Micros; readonly ttlMax: Micros }
);

export interface Judgement {
  /** One for each goal. */
  readonly cells: readonly PlacedCell[];
  /** The first of them that is violated, or else the same property's cell if it is violated without any fault. */
  readonly violated: PlacedCell | undefined;
  /** Why the work does not get done. */
  readonly shortfall: Shortfall | undefined;
  readonly isComplete: boolean;
  readonly isSolved: boolean;
}

export function judgeRepair({ goals, ttlMax }: FixChallenge, results: SearchResults): Judgement {
  const { plan, jobs } = results;
  const card = reportCardOf(results);
  const cells = goals.flatMap(({ fault, property }) =>
    card.filter((cell) => cell.row === fault && cell.property === property),
  );
  const withoutFault = card.filter(
    ({ row, property }) => row === "none" && goals.some((goal) => goal.property === property),
  );
  const violated = [...cells, ...withoutFault].find(({ verdict }) => verdict === "violated");
  const shortfall =
    longTtlIn(plan.baselines[0], ttlMax) ??
    [...plan.baselines, ...jobs.flatMap((runs = []) => runs)].map(shortfallIn).find(Boolean);
  const isComplete = plan.jobs.every((_, job) => jobs[job] !== undefined);
  const holds = cells.length === goals.length && cells.every(({ verdict }) => verdict === "held");
  return {
    cells,
    violated,
    shortfall,
    isComplete,
    isSolved: isComplete && holds && violated === undefined && shortfall === undefined,
  };
}

function longTtlIn(run: LabTrialResult | undefined, seconds: number | undefined): Shortfall | undefined {
  if (run === undefined || seconds === undefined) return undefined;
  // A hold's span is off by the rounding of the server's clock.
  const [ttl, ttlMax] = [Math.round(run.work.ttl / SECOND) * SECOND, inMicros(seconds)];
  return ttl > ttlMax ? { why: "long-ttl", ttl, ttlMax, run } : undefined;
}

function shortfallIn(run: LabTrialResult): Shortfall | undefined {
  const { trial, troubles, work } = run;
  const { kind, client: culprit } = run.diagnosis?.mistake ?? {};
  const { source, params } = trial.spec.config.lab ?? {};
  const isShort = source !== undefined && params?.beatFirst === null && params.ttl <= WORK;
  if (isShort || kind === "work-outlasts" || kind === "slow-renewal") return { why: "outlasts", run };
  if (kind === "never-released") return { why: "keeps", client: culprit, run };
  if (hasThrown(run)) return { why: "throws", client: troubles.find(({ ending }) => ending === "threw")?.client, run };
  // A client that a fault strikes may lose its turn, and a server's fault strikes them all. The others may not.
  const client = work.skipped.find((id) =>
    trial.faults.every((fault) => fault.target === "client" && fault.client !== id),
  );
  if (client !== undefined) return { why: work.blocked.includes(client) ? "blocked" : "skips", client, run };
  // Clients that give up on the lock after different times would otherwise pass for one that works.
  if (work.isForced || source?.holder === "unknown") return { why: "forces", run };
  return trial.faults.length === 0 && work.idle > IDLE_MAX ? { why: "idle", run } : undefined;
}
