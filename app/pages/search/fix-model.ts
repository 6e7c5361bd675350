/** The changes that may remove a failure, and what the card of each says about it. */
import { type Micros, present, SECOND } from "../../../engine/index.ts";
import {
  declarationOf,
  type FailureKind,
  failureIn,
  fencingOf,
  fieldsOf,
  hasThrown,
  type LabConfig,
  type LabTrialRun,
  type PlacedCell,
  serverOptionsOf,
  withFencing,
  withParams,
  withProgram,
  withServers,
} from "../../../engine/lab-stories.ts";
import { overrunOf } from "../../views/report/causes.ts";
import { isLock } from "../../views/report/lab-terms.ts";
import type { SearchMessages } from "../../views/report/messages.ts";

export const FAIR_LOCK = "etcd-fair-mended";
const EXPIRIES = ["expired", "lease-ended", "session-ended"];
const TTL_MAX: Micros = 3_600 * SECOND;

export type Fix = readonly [kind: keyof SearchMessages["fixes"], lab: LabConfig];

export const withOther = (lab: LabConfig, program: string): LabConfig =>
  withProgram({ ...lab, clients: [] }, present(declarationOf(program), program));

/** The smallest change comes first. */
export function fixesFor(lab: LabConfig, run: LabTrialRun, property: FailureKind, hasTokens: boolean): Fix[] {
  const failure = failureIn(run, property);
  const [fields, improved] = [fieldsOf(lab), declarationOf(`${lab.system}-${lab.variant}`)?.improvedBy];
  if (failure === undefined)
    return property === "no-progress" && hasThrown(run) && improved ? [["mended", withOther(lab, improved)]] : [];
  const [{ kind, target } = { kind: null, target: null }] = run.trial.faults;
  const isOwnFlaw = target !== "leader" && !(property === "overlap" && EXPIRIES.includes(failure.cause));
  const needsFencing = property === "stale-write" || failure.isUnavoidable === true;
  const { work = 0, ttl = 0, renews = true } = overrunOf(run, failure) ?? {};
  const isLagging = run.trial.setup === "lagging-replica" || run.trial.setup === "absent-replica";
  const synchronous = { ...lab, setup: { ...lab.setup, options: { ...lab.setup?.options, synchronous: true } } };
  const fixes: (Fix | false)[] = [
    !renews && ["shorter", withParams(lab, { work: Math.floor(ttl / 2) })],
    !renews && fields.includes("ttl") && 2 * work <= TTL_MAX && ["longer", withParams(lab, { ttl: 2 * work })],
    needsFencing && hasTokens && fencingOf(lab) !== "reads" && ["fence", withFencing(lab, "reads")],
    kind === "leader-crash" &&
      fields.includes("replicas") &&
      lab.params.replicas === 0 && ["wait", withParams(withServers(lab, 3), { replicas: 1 })],
    isLagging &&
      "synchronous" in serverOptionsOf(lab) &&
      lab.setup?.options?.["synchronous"] !== true && ["synchronous", synchronous],
    !isOwnFlaw &&
      !failure.isUnavoidable &&
      target !== "leader" &&
      fields.includes("ownDeadline") &&
      !lab.params.ownDeadline && ["deadline", withParams(lab, { ownDeadline: true })],
    improved !== undefined &&
      (isOwnFlaw || !hasTokens) && [hasTokens || !isLock(lab) ? "mended" : "tokens", withOther(lab, improved)],
    !failure.isUnavoidable &&
      isLock(lab) &&
      lab.system !== declarationOf(FAIR_LOCK)?.lock.id && ["other", withOther(lab, FAIR_LOCK)],
  ];
  return fixes.filter((fix) => fix !== false);
}

export interface Outlook {
  readonly is: keyof SearchMessages["outlooks"];
  /** The other properties that are violated under the same fault. */
  readonly violated: readonly FailureKind[];
}

/** @param card of the changed lab, with the row of the run's fault complete */
export function outlookOf(card: readonly PlacedCell[], run: LabTrialRun, property: FailureKind): Outlook {
  const row = card.filter((cell) => cell.row === (run.trial.faults[0]?.kind ?? "none"));
  const isRed = ({ verdict, reason }: PlacedCell): boolean =>
    verdict === "violated" || verdict === "known-bug" || reason === "fails-anyway";
  const cell = present(
    row.find((one) => one.property === property),
    property,
  );
  const violated = row.flatMap((one) => (one !== cell && isRed(one) ? one.property : []));
  const stillThrows = failureIn(run, property) === undefined && cell.throws !== undefined;
  if (isRed(cell) || stillThrows) return { is: "remains", violated: [] };
  return {
    is: cell.verdict === "held" ? "removed" : cell.verdict === "unavoidable" ? "unavoidable" : "unchecked",
    violated,
  };
}
