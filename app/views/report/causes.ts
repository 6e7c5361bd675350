/** What a failing run shows about its cause. The headline, the description and the offered fixes all rest on this. */
import { type Micros, present, type ProcessId } from "../../../engine/index.ts";
import {
  type InjectedLabFault,
  isRenewing,
  type LabFailure,
  type LabTrialRun,
} from "../../../engine/api/fault-search.ts";
import { clientIds, type LabConfig, lockOf, paramsOf } from "../../../engine/api/lock-labs.ts";

export const labOf = ({ trial }: Pick<LabTrialRun, "trial">): LabConfig =>
  present(trial.spec.config.lab, "the lab of a trial");

/** A fault that is injected after the failure did not cause it. */
export const faultsBefore = ({ injected }: LabTrialRun, { at }: Pick<LabFailure, "at">): InjectedLabFault[] =>
  injected.filter((fault) => fault.at <= at);

/** What had become of a crashed server by the time of the failure. */
export function aftermathOf(
  { account }: LabTrialRun,
  { at, until, targets }: InjectedLabFault,
  failure: Pick<LabFailure, "at">,
): "failover" | "restart" | "server-crash" {
  const isReplaced = account.spans.some(
    ({ kind, process, from }) =>
      (kind === "primary" || kind === "leader") && !targets.includes(process) && at < from && from <= failure.at,
  );
  return isReplaced ? "failover" : until !== null && until <= failure.at ? "restart" : "server-crash";
}

export interface Overrun {
  readonly client: ProcessId;
  readonly work: Micros;
  /** How long the lock lasted. */
  readonly ttl: Micros;
  readonly renews: boolean;
}

/** Set if no fault is to blame, and a holder's lock ran out while it was still working. */
export function overrunOf(run: LabTrialRun, failure: LabFailure): Overrun | undefined {
  // A user's program has a diagnosis, which also knows who ended the lock.
  if (run.diagnosis !== undefined) return undefined;
  if (failure.kind === "no-progress" || faultsBefore(run, failure).length > 0) return undefined;
  const { holds, spans } = run.account;
  const lab = labOf(run);
  const { client, from, to } =
    holds.find(
      (hold) =>
        [failure.client, failure.other].includes(hold.client) &&
        (hold.ending === "expired" || hold.ending === "revoked") &&
        (hold.to ?? Infinity) <= failure.at &&
        spans.some((span) => span.process === hold.client && span.kind === "holder" && span.to === hold.to),
    ) ?? {};
  if (!client || from === undefined || !to) return undefined;
  const index = clientIds(lab).indexOf(client);
  const { work, ttl } = paramsOf(lab, index);
  const renews = isRenewing(lab, index);
  return { client, work, ttl: renews ? to - from : ttl, renews };
}

/** The client that takes another lock than the lab's, with that lock's name. */
export function neighbourIn(run: LabTrialRun): { readonly client: ProcessId; readonly lock: string } | undefined {
  const lab = labOf(run);
  const client = run.account.spans.find(({ kind }) => kind === "other-lock")?.process;
  return client === undefined ? undefined : { client, lock: lockOf(lab, client) };
}
