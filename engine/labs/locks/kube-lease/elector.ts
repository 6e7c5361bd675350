/**
 * The state of client-go's LeaderElector, and its test for an expired Lease. The timestamps in the object matter only
 * in that they change: a Lease has expired when this client has seen no change for its duration, on its own monotonic
 * clock.
 *
 * @see k8s.io/client-go tools/leaderelection
 */
import { type Micros, SECOND } from "../../../base/units.ts";
import { resolveOptions } from "../../../systems/contract/options.ts";
import type { ApiRequest, ApiResponse, Lease, LeaseSpec } from "../../../systems/kubernetes/core/api.ts";
import { microTime, wholeSeconds } from "../../../systems/kubernetes/core/micro-time.ts";
import {
  type StepAction,
  type ActionResult,
  type StepContext,
  hexId,
  type LockParams,
  NEW_LOCALS,
} from "../../program.ts";
import { NO_WORK, type WorkLocals } from "../../steps/work.ts";
import { LOCK } from "./lock.ts";

export const JITTER_FACTOR = 1.2;

export interface Elector extends WorkLocals {
  /** The Lease as last received from the server. Updates are based on it. */
  readonly lease: Lease | null;
  readonly observed: LeaseSpec;
  readonly observedAt: Micros;
  /** The serialized record from the last GET. */
  readonly raw: string;
  /** When the current attempt began. `record` is what it writes. */
  readonly triedAt: Micros;
  readonly record: LeaseSpec;
  /** When the current renewal or release began, which RenewDeadline bounds. Null for a candidate. */
  readonly roundAt: Micros | null;
  /** The progress of LeaderElector.Run. */
  readonly run: "running" | "leaving" | "returned";
  /** Why the last request failed. */
  readonly error: string | null;
}

export const settingsOf = (params: LockParams) => resolveOptions(LOCK.options, params.options);

/** Validates the parameters as NewLeaderElector does. */
export function newElector(params: LockParams, here: StepContext): Elector {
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

/** Records are compared as JSON, whose times are whole seconds, so two renewals within a second look the same. */
export function serialized(spec: LeaseSpec): string {
  const { holderIdentity = "", leaseDurationSeconds = 0, leaseTransitions = 0, acquireTime, renewTime } = spec;
  const times = [wholeSeconds(acquireTime), wholeSeconds(renewTime)];
  return [holderIdentity, leaseDurationSeconds, leaseTransitions, ...times].join();
}

export function afterReading({ raw: before }: Elector, lease: Lease, { mono }: StepContext): Partial<Elector> {
  const raw = serialized(lease.spec);
  return { lease, error: null, ...(raw !== before && { raw, observed: lease.spec, observedAt: mono }) };
}

/** The record that an attempt starts with. */
export function newRecord({ identity, params }: Elector, { wall }: StepContext): LeaseSpec {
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

/** The attempt's record as the successor of another. Inherited fields stay in it even if this write fails. */
export function successorRecord(l: Elector, { acquireTime, leaseTransitions = 0 }: LeaseSpec = {}): LeaseSpec {
  return isLeader(l)
    ? { ...l.record, ...(acquireTime !== undefined && { acquireTime }), leaseTransitions }
    : { ...l.record, leaseTransitions: leaseTransitions + 1 };
}

/** Half of RenewDeadline, as in NewFromKubeconfig, so that one hung request does not cost the leadership. */
export const requestTimeout = ({ params }: Elector): Micros =>
  Math.max(SECOND, Math.floor(settingsOf(params).renewDeadline / 2));

/** Sends a request, unless RenewDeadline has passed. */
export function requestAction(l: Elector, { mono }: StepContext, request: ApiRequest): StepAction<ApiRequest> {
  const timeout = Math.min(requestTimeout(l), roundEnd(l) - mono);
  return timeout > 0 ? { do: "call", request, timeout } : { do: "decide" };
}

export function updateAction(l: Elector, here: StepContext, spec: LeaseSpec): StepAction<ApiRequest> {
  // A create that failed leaves an empty object behind, which the client refuses to send.
  if (l.lease === null) return { do: "decide" };
  return requestAction(l, here, { method: "PUT", name: l.params.lock, lease: { metadata: l.lease.metadata, spec } });
}

/** The code is 0 if there was no response. */
export function responseIn(got: ActionResult): ApiResponse {
  if (got.type === "answer") return got.body as ApiResponse;
  return got.type === "error" ? { code: 0, message: got.error } : { code: 0 };
}
