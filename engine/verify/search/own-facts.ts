/** A finished run of a user's program, and the questions that its diagnosis asks about it. */
import type { Micros } from "../../base/units.ts";
import type { LabConfig } from "../../labs/config.ts";
import type { ProcessId } from "../../sim/command.ts";
import type { Hold, LabView } from "../../trace/lab-view.ts";
import type { InjectedLabFault, LabFailure } from "./lab-types.ts";
import { isToServer, type KeyChange, type Ledger, type Request } from "./own-ledger.ts";

export interface Run extends Ledger {
  readonly lab: LabConfig;
  readonly history: LabView;
  readonly injected: readonly InjectedLabFault[];
  readonly stall: LabFailure | null;
  readonly end: Micros;
}

export const endOf = ({ to }: Hold): Micros => to ?? Infinity;
export const isGrant = ({ what }: KeyChange): boolean => what === "created" || what === "overwrote";

export const sectionOf = ({ history }: Run, client: ProcessId | null, at: Micros): Hold | undefined =>
  history.believed.findLast((one) => one.client === client && one.from <= at);

export const holdOf = ({ history }: Run, { client, grantedAt }: Hold): Hold | undefined =>
  history.held.findLast((one) => one.client === client && one.from === grantedAt);

export const lastRequest = (
  { requests }: Run,
  client: ProcessId | null,
  at: Micros,
  matches = isToServer,
): Request | undefined => requests.findLast((one) => one.client === client && one.at <= at && matches(one));

export const nextRequest = ({ requests }: Run, client: ProcessId | null, at: Micros): Request | undefined =>
  requests.find((one) => one.client === client && one.at >= at && isToServer(one));

/** The catch block that turned an error into this section. */
export const fallbackBefore = ({ fallbacks }: Run, client: ProcessId | null, from: Micros): Request | undefined =>
  fallbacks.find((one) => one.client === client && one.at === from);

export const lastWrite = ({ changes }: Run, client: ProcessId | null, at: Micros): Request | undefined =>
  changes.findLast((one) => one.by?.client === client && one.at <= at && one.what !== "deleted")?.by;

/** The oracle follows one primary, or a majority at one instant. A client can only know what each server told it. */
export function wasTold(run: Run, { client, from }: Hold): boolean {
  if (run.lab.source?.holder === "prefix") return false;
  const since = sectionOf(run, client, from - 1)?.to ?? 0;
  const places = new Set<string>();
  for (const one of run.changes)
    if (one.by?.client !== client || one.at < since || one.at > from) continue;
    else if (isGrant(one)) places.add(one.place);
    else if (one.what === "deleted") places.delete(one.place);
  return places.size > (run.history.independent ? run.lab.servers / 2 : 0);
}
