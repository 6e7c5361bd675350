/** A finished run of a user's program, and the questions that its diagnosis asks about it. */
import type { Micros } from "../../../base/units.ts";
import type { LabConfig } from "../../../labs/config.ts";
import { driverOffset } from "../../../labs/own/driver.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { Hold, LabView } from "../../../trace/lab-view.ts";
import type { SessionAction } from "./kinds/session/ledger.ts";
import { FINAL_STATES, type InjectedLabFault, type LabFailure, type Mistake, type MistakeKind } from "../lab-types.ts";

export interface Request {
  readonly client: ProcessId;
  readonly at: Micros;
  readonly line: number;
  readonly name: string;
}

export interface KeyChange {
  readonly at: Micros;
  /** The Redis server, or the etcd key. */
  readonly place: string;
  readonly what: "created" | "renewed" | "overwrote" | "deleted" | "expired" | "forgotten";
  /** Before the change. */
  readonly owner: ProcessId | null;
  /** Absent if the server acted by itself. */
  readonly by?: Request | undefined;
  /** It leaves a key without an expiry. */
  readonly isEndless?: boolean;
  /** At this time, the same client asked for the lock again with the value that this change wrote. */
  readonly repeatedAt?: Micros | undefined;
}

export interface Ledger {
  readonly requests: readonly Request[];
  readonly changes: readonly KeyChange[];
  readonly sessions: readonly SessionAction[];
  /** The first call that entered a section beside another of its own process. */
  readonly secondSection: Request | undefined;
  /** The catch blocks whose result led straight into a section. A negative line is that of a `return` under an `if`. */
  readonly fallbacks: readonly Request[];
}

/** The frames of each connection, in order. */
export type Sent = Map<string, { readonly number: number | null; readonly request: Request | undefined }[]>;

export interface Run extends Ledger {
  readonly lab: LabConfig;
  readonly history: LabView;
  readonly injected: readonly InjectedLabFault[];
  readonly stall: LabFailure | null;
  readonly end: Micros;
}

export const isToServer = ({ name }: Request): boolean => name !== "read" && name !== "write";

export const endOf = ({ to }: Hold): Micros => to ?? Infinity;
export const isGrant = ({ what }: KeyChange): boolean => what === "created" || what === "overwrote";

export const sectionOf = ({ history }: Run, client: ProcessId | null, at: Micros): Hold | undefined =>
  history.believed.findLast((one) => one.client === client && one.from <= at);

export const holdOf = ({ history }: Run, { client, grantedAt }: Hold): Hold | undefined =>
  history.held.findLast((one) => one.client === client && one.from === grantedAt);

export const hasFinished = ({ history }: Run, client: ProcessId | null): boolean =>
  history.clients.some(({ id, state }) => id === client && FINAL_STATES.has(state));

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
  fallbacks.find((one) => one.client === client && one.at === from && one.line > 0);

/** The requests with which a library opens a connection, and so no attempt to take a lock. */
const HANDSHAKE = /^(info|hello|client|ping|select|auth|connect|ready)$/i;
/** A request that is not awaited leaves this soon after its section has begun. */
const UNAWAITED: Micros = 100_000;

/** The mistake of a client that entered a section without the lock. */
export function ungrantedSection(run: Run, { client, from }: Hold): Mistake[] {
  const isForLock = (one: Request): boolean => isToServer(one) && !HANDSHAKE.test(one.name);
  const asked = run.requests.find((one) => one.client === client && one.at <= from + UNAWAITED && isForLock(one));
  const cause = fallbackBefore(run, client, from) ?? lastRequest(run, client, from, isForLock) ?? asked;
  if (cause !== undefined || client === null) return blame("no-grant", from, client, cause);
  const guard = run.fallbacks.find((one) => one.client === client && one.at === from);
  // Without an early return, the line is that of the request that it skipped, as a rival made it.
  const line = guard === undefined ? (run.requests.find(isForLock)?.line ?? 0) : -guard.line;
  const isInModule = line < driverOffset(run.lab.source?.text ?? "");
  return [{ kind: "no-grant", at: from, client, line: isInModule ? line : 0, cause: "skips-lock" }];
}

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

export const blame = (kind: MistakeKind, at: Micros, client: ProcessId | null, request?: Request): Mistake[] =>
  client === null ? [] : [{ kind, at, client, line: request?.line ?? 0 }];

/** Whether a server has crashed or been replaced by this time. Redis and PostgreSQL may then lose recent writes. */
export const hadFailover = ({ injected }: Run, to: Micros): boolean =>
  injected.some(({ fault, at }) => fault.target === "leader" && fault.kind !== "clock-jump" && at <= to);
