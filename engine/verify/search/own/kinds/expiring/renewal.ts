/** Whether a holder tries to renew its lock. A renewal that comes too late, or has the wrong token, sets no expiry. */
import { type Micros, MS } from "../../../../../base/units.ts";
import { type LabConfig, serverIds } from "../../../../../labs/config.ts";
import { systemOf } from "../../../../../labs/systems.ts";
import type { TraceEvent } from "../../../../../bus/events.ts";
import type { ClientCommand } from "../../../../../systems/redis/core/protocol.ts";
import { sha1Hex } from "../../../../../systems/redis/core/script-engine.ts";
import { expiriesIn, type OwnRun } from "../../runs.ts";

interface SentRequest {
  readonly at: Micros;
  readonly data: unknown;
}

/** Of the requests that a lone client sent, those that ask to renew its lock. */
export type RenewalsAmong = (requests: readonly SentRequest[], lab: LabConfig, run: OwnRun) => SentRequest[];

/** One extension just before or after the work is no promise to outlast it. */
const AFTER_ENTRY: Micros = 50 * MS;
/** A holder may poll its lock without renewing it. */
const POLLS = /^(?:GET|EXISTS|P?TTL|WATCH)$/i;

export function triesToRenew(renewalsAmong: RenewalsAmong, lab: LabConfig, run: OwnRun, work: Micros): boolean {
  const isDuringWork = ({ at }: { readonly at: Micros }): boolean =>
    run.history.believed.some(({ from, to }) => from + AFTER_ENTRY < at && at < Math.min(from + work, to ?? Infinity));
  const requests = run.events.flatMap((traced) => requestIn(lab, traced));
  return [...expiriesIn(lab, run), ...renewalsAmong(requests, lab, run)].some(isDuringWork);
}

export function requestIn(lab: LabConfig, { at, event }: TraceEvent): SentRequest[] {
  const isRequest = event.type === "sent" && serverIds(lab).includes(event.to);
  return isRequest && event.segment?.part === "data" ? [{ at, data: event.segment.data }] : [];
}

export const etcdRenewals: RenewalsAmong = (requests, lab, run) => {
  const leases = [...new Set(expiriesIn(lab, run).map(({ lease }) => JSON.stringify(lease)))];
  return requests.filter(
    ({ data }) =>
      systemOf(lab).callIn(data).name === "keep-alive" && leases.some((lease) => JSON.stringify(data).includes(lease)),
  );
};

export const argsOf = ({ data }: SentRequest): readonly string[] => (data as Partial<ClientCommand>).args ?? [];

/** A request like the one that took the lock is another call's attempt to take it. */
export const redisRenewals: RenewalsAmong = (requests, lab, { history }) => {
  const onLock = requests.filter((one) => argsOf(one).includes(lab.lock) && !POLLS.test(argsOf(one)[0] ?? ""));
  const grantedAt = history.held[0]?.from ?? -Infinity;
  const acquisition = onLock.findLast(({ at }) => at <= grantedAt);
  return onLock.filter((one) => acquisition === undefined || kindOf(argsOf(one)) !== kindOf(argsOf(acquisition)));
};

/** A script is known by its hash, however it is sent. */
export function kindOf([name = "", first = "", ...rest]: readonly string[]): string {
  const command = name.toUpperCase();
  if (command === "EVAL") return sha1Hex(first);
  if (command === "EVALSHA") return first.toLowerCase();
  return rest.some((word) => word.toUpperCase() === "NX") ? `${command} NX` : command;
}
