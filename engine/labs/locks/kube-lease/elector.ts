/**
 * What client-go's LeaderElector keeps, and how it judges a Lease. The times in the object count only in that they change:
 * a Lease is over when this client has seen no change for its duration, by its own monotonic clock.
 *
 * @see k8s.io/client-go tools/leaderelection
 */
import { type Micros, SECOND } from "../../../base/units.ts";
import { chosen } from "../../../systems/contract/options.ts";
import type { ApiRequest, ApiResponse, Lease, LeaseSpec } from "../../../systems/kubernetes/core/api.ts";
import { microTime, wholeSeconds } from "../../../systems/kubernetes/core/micro-time.ts";
import { type Act, type Got, type Here, hexId, type LockParams, NEW_LOCALS } from "../../program.ts";
import { NO_WORK, type WorkLocals } from "../../steps/work.ts";
import { LOCK } from "./lock.ts";

export const JITTER_FACTOR = 1.2;

export interface Elector extends WorkLocals {
  /** As it last came from the server: an update is made of it. */
  readonly lease: Lease | null;
  readonly observed: LeaseSpec;
  readonly observedAt: Micros;
  /** What a GET last showed. */
  readonly raw: string;
  /** When the present try began, and what it writes. */
  readonly triedAt: Micros;
  readonly record: LeaseSpec;
  /** When the present renewal or release began, which has RenewDeadline; null in a candidate. */
  readonly roundAt: Micros | null;
  /** How far its Run is. */
  readonly run: "running" | "leaving" | "returned";
  /** Why the last request failed. */
  readonly error: string | null;
}

export const settingsOf = (params: LockParams) => chosen(LOCK.options, params.options);

/** Refuses what NewLeaderElector refuses. */
export function newElector(params: LockParams, here: Here): Elector {
  const { renewDeadline } = settingsOf(params);
  if (params.ttl <= renewDeadline) throw new Error("leaseDuration must be greater than renewDeadline");
  if (renewDeadline <= JITTER_FACTOR * params.retry)
    throw new Error("renewDeadline must be greater than retryPeriod*JitterFactor");
  return {
    ...NEW_LOCALS,
    ...NO_WORK,
    params,
    state: "acquiring",
    identity: hexId(here),
    lease: null,
    observed: {},
    observedAt: 0,
    raw: "",
    triedAt: here.mono,
    record: {},
    roundAt: null,
    run: "running",
    error: null,
  };
}

export const isLeader = ({ observed, identity }: Elector): boolean => observed.holderIdentity === identity;

export function isValid({ observed, observedAt, triedAt }: Elector): boolean {
  return observedAt + (observed.leaseDurationSeconds ?? 0) * SECOND > triedAt;
}

export function roundEnd({ roundAt, params }: Elector): Micros {
  return roundAt === null ? Number.POSITIVE_INFINITY : roundAt + settingsOf(params).renewDeadline;
}

/** Records are compared as JSON, whose times have whole seconds: two renewals within one look the same. */
export function afterReading({ raw: before }: Elector, lease: Lease, { mono }: Here): Partial<Elector> {
  const { holderIdentity = "", leaseDurationSeconds = 0, leaseTransitions = 0, acquireTime, renewTime } = lease.spec;
  const raw = [
    holderIdentity,
    leaseDurationSeconds,
    leaseTransitions,
    wholeSeconds(acquireTime),
    wholeSeconds(renewTime),
  ].join();
  return { lease, error: null, ...(raw !== before && { raw, observed: lease.spec, observedAt: mono }) };
}

/** What a try sets out to write. */
export function newRecord({ identity, params }: Elector, { wall }: Here): LeaseSpec {
  const time = microTime(wall);
  const leaseDurationSeconds = Math.floor(params.ttl / SECOND);
  return {
    holderIdentity: identity ?? "",
    leaseDurationSeconds,
    acquireTime: time,
    renewTime: time,
    leaseTransitions: 0,
  };
}

/** The try's record as the successor of another. What it takes over stays in it, should this write fail. */
export function following(l: Elector, { acquireTime, leaseTransitions = 0 }: LeaseSpec = {}): LeaseSpec {
  return isLeader(l)
    ? { ...l.record, ...(acquireTime !== undefined && { acquireTime }), leaseTransitions }
    : { ...l.record, leaseTransitions: leaseTransitions + 1 };
}

/** Half of RenewDeadline, as NewFromKubeconfig has it: one hung request must not cost the lead. */
export const requestTimeout = ({ params }: Elector): Micros =>
  Math.max(SECOND, Math.floor(settingsOf(params).renewDeadline / 2));

/** Nothing is sent once the round's time is over. */
export function asking(l: Elector, { mono }: Here, request: ApiRequest): Act<ApiRequest> {
  const timeout = Math.min(requestTimeout(l), roundEnd(l) - mono);
  return timeout > 0 ? { do: "call", request, timeout } : { do: "decide" };
}

export function updating(l: Elector, here: Here, spec: LeaseSpec): Act<ApiRequest> {
  // A create that failed leaves an empty object behind, which the client refuses to send.
  if (l.lease === null) return { do: "decide" };
  return asking(l, here, { method: "PUT", name: l.params.lock, lease: { metadata: l.lease.metadata, spec } });
}

/** Without an answer its code is 0. */
export function responseIn(got: Got): ApiResponse {
  if (got.type === "answer") return got.body as ApiResponse;
  return got.type === "error" ? { code: 0, message: got.error } : { code: 0 };
}
