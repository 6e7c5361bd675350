/** The changes that may remove a failure, and what the card of each says about it. */
import { type Micros, present, SECOND } from "../../../engine/index.ts";
import {
  type FailureKind,
  failureIn,
  hasThrown,
  type LabTrialRun,
  type PlacedCell,
} from "../../../engine/api/fault-search.ts";
import {
  declarationOf,
  fencingOf,
  fieldsOf,
  type LabConfig,
  serverOptionsOf,
  withFencing,
  withParams,
  withProgram,
  withServers,
} from "../../../engine/api/lock-labs.ts";
import { overrunOf } from "../../views/report/causes.ts";
import { isLock } from "../../views/report/lab-terms.ts";
import type { SearchMessages } from "../../views/report/messages.ts";

export const FAIR_LOCK = "etcd-fair-mended";
const EXPIRIES = ["expired", "lease-ended", "session-ended"];
const TTL_MAX: Micros = 3_600 * SECOND;

export type Fix = readonly [kind: keyof SearchMessages["fixes"], lab: LabConfig];

export const withOther = (lab: LabConfig, program: string): LabConfig =>
  withProgram({ ...lab, clients: [] }, present(declarationOf(program), program));

interface Situation {
  readonly lab: LabConfig;
  readonly run: LabTrialRun;
  readonly failure: NonNullable<ReturnType<typeof failureIn>>;
  readonly property: FailureKind;
  readonly hasTokens: boolean;
}

/** Each rule offers its change only where that change could help. The smallest change comes first. */
const RULES = [
  fitWorkIntoTtl,
  fenceTheResource,
  waitForReplica,
  commitSynchronously,
  stopAtOwnDeadline,
  improveProgram,
  switchToFairLock,
];

export function fixesFor(lab: LabConfig, run: LabTrialRun, property: FailureKind, hasTokens: boolean): Fix[] {
  const failure = failureIn(run, property);
  if (failure !== undefined) return RULES.flatMap((rule) => rule({ lab, run, failure, property, hasTokens }));
  const improved = improvedProgram(lab);
  return property === "no-progress" && hasThrown(run) && improved ? [["mended", withOther(lab, improved)]] : [];
}

const improvedProgram = (lab: LabConfig): string | undefined =>
  declarationOf(`${lab.system}-${lab.variant}`)?.improvedBy;

function causeOf({ run, failure, property }: Situation): "server" | "expiry" | "program" {
  if (run.trial.faults[0]?.target === "leader") return "server";
  return property === "overlap" && EXPIRIES.includes(failure.cause) ? "expiry" : "program";
}

/** The work outlasted a lock that is not renewed, so either the work must shrink or the TTL must grow. */
function fitWorkIntoTtl({ lab, run, failure }: Situation): Fix[] {
  const { work = 0, ttl = 0, renews = true } = overrunOf(run, failure) ?? {};
  if (renews) return [];
  const shorter: Fix = ["shorter", withParams(lab, { work: Math.floor(ttl / 2) })];
  const canGrow = fieldsOf(lab).includes("ttl") && 2 * work <= TTL_MAX;
  return canGrow ? [shorter, ["longer", withParams(lab, { ttl: 2 * work })]] : [shorter];
}

/** No lock can stop a holder that does not know of its loss. Only the resource can refuse it. */
function fenceTheResource({ lab, failure, property, hasTokens }: Situation): Fix[] {
  const needsFencing = property === "stale-write" || failure.isUnavoidable === true;
  return needsFencing && hasTokens && fencingOf(lab) !== "reads" ? [["fence", withFencing(lab, "reads")]] : [];
}

/** A failover loses a key that no replica has received. */
function waitForReplica({ lab, run }: Situation): Fix[] {
  const canWait = fieldsOf(lab).includes("replicas") && lab.params.replicas === 0;
  if (!canWait || run.trial.faults[0]?.kind !== "leader-crash") return [];
  return [["wait", withParams(withServers(lab, 3), { replicas: 1 })]];
}

function commitSynchronously({ lab, run }: Situation): Fix[] {
  const isLagging = run.trial.setup === "lagging-replica" || run.trial.setup === "absent-replica";
  const options = lab.setup?.options;
  if (!isLagging || !("synchronous" in serverOptionsOf(lab)) || options?.["synchronous"] === true) return [];
  return [["synchronous", { ...lab, setup: { ...lab.setup, options: { ...options, synchronous: true } } }]];
}

/** A holder that is cut off hears nothing of the expiry, but its own clock can tell it. */
function stopAtOwnDeadline(situation: Situation): Fix[] {
  const { lab, failure } = situation;
  const canStop = fieldsOf(lab).includes("ownDeadline") && !lab.params.ownDeadline;
  if (!canStop || failure.isUnavoidable || causeOf(situation) !== "expiry") return [];
  return [["deadline", withParams(lab, { ownDeadline: true })]];
}

/** The improved program helps if this one is at fault, or if this one has no fencing tokens. */
function improveProgram(situation: Situation): Fix[] {
  const { lab, hasTokens } = situation;
  const improved = improvedProgram(lab);
  if (improved === undefined || (hasTokens && causeOf(situation) !== "program")) return [];
  const other = withOther(lab, improved);
  return [hasTokens || !isLock(lab) ? ["mended", other] : ["tokens", withFencing(other, "reads")]];
}

function switchToFairLock({ lab, failure }: Situation): Fix[] {
  const isOtherLock = isLock(lab) && lab.system !== declarationOf(FAIR_LOCK)?.lock.id;
  return isOtherLock && !failure.isUnavoidable ? [["other", withOther(lab, FAIR_LOCK)]] : [];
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
