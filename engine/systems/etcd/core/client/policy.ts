/**
 * clientv3's retry policy (client/v3/retry.go, retry_interceptor.go).
 *
 * A repeatable (idempotent) call is retried when a member is unavailable. Any other call is retried only if it was
 * certainly not sent, so a write in flight is never repeated.
 *
 * Snapshot is the only repeatable stream, and only until its first message, since a retry starts from the beginning.
 * The interceptor cannot replay client messages, so `watcher.ts` and `lease-keeper.ts` reopen Watch and LeaseKeepAlive
 * themselves.
 *
 * Never retried: Auth/Authenticate (see `tokenCall`), and the Election and Lock services, which have no retry wrapper
 * in clientv3. `concurrency/election.ts` therefore observes with Range, which is retried, and Watch, which resumes.
 */
import type { Micros } from "../../../../base/units.ts";
import type { ProcessId } from "../../../../bus/command.ts";
import { CODES, type EtcdError, errorName, type EtcdErrorName } from "../api/errors.ts";
import { METHODS, type StreamMethod, UNARY, type UnaryMethod } from "../api/methods.ts";
import type { EtcdClientConfig } from "./config.ts";
import { rulesOf } from "../releases.ts";

export const DEADLINE_EXCEEDED: EtcdError = { code: CODES.DeadlineExceeded, message: "context deadline exceeded" };
export const CANCELED: EtcdError = { code: CODES.Canceled, message: "context canceled" };
/** gRPC's error for a connection that broke during a call. */
export const CONNECTION_LOST: EtcdError = { code: CODES.Unavailable, message: "error reading from server: EOF" };
export const PING_UNANSWERED: EtcdError = {
  code: CODES.Unavailable,
  message: "keepalive ping failed to receive ACK within timeout",
};

export function isRepeatableStream(method: StreamMethod): boolean {
  return METHODS[method].retry === "repeatable";
}

/** Whether the call may be retried after this error (isSafeRetry in client/v3/retry_interceptor.go). */
export function isSafeRetry(method: UnaryMethod | StreamMethod, error: EtcdError, endpoints: number): boolean {
  const name = errorName(error);
  if (name === "NotSupportedForLearner" || name === "RefusedByLearner") return endpoints > 1;
  return METHODS[method].retry === "repeatable" && error.code === CODES.Unavailable;
}

/** Whether to renew the token and retry. These errors reject a call before it has any effect. */
export function wantsNewToken(error: EtcdError): boolean {
  const name = errorName(error);
  return name === "InvalidAuthToken" || name === "AuthOldRevision" || name === "UserEmpty";
}

/**
 * Options for attempt `turn` (from 0) to get a token. Up to 3.4 the client tries each endpoint while time remains
 * (getToken in clientv3/client.go); since 3.5 it tries once, through the balancer.
 *
 * @returns null when no endpoint is left to try
 */
export function tokenCall(
  { release, endpoints }: EtcdClientConfig,
  turn: number,
  timeout: Micros,
): { readonly timeout: Micros; readonly endpoint?: ProcessId } | null {
  if (rulesOf(release).tokenFromBalancer) return turn === 0 ? { timeout } : null;
  const endpoint = endpoints[turn];
  return endpoint === undefined || (turn > 0 && timeout <= 0) ? null : { timeout, endpoint };
}

/** Unavailable errors that are returned before anything is proposed. */
const REFUSED: ReadonlySet<EtcdErrorName> = new Set<EtcdErrorName>([
  "NoLeader",
  "NotCapable",
  "NotSupportedForLearner",
  "Unhealthy",
]);

const UNSURE: ReadonlySet<number> = new Set([
  CODES.Unavailable,
  CODES.DeadlineExceeded,
  CODES.Canceled,
  CODES.Unknown,
  CODES.Internal,
]);

/** Whether a call that was sent and failed with this error may have been applied, or may still be. */
export function mayHaveBeenApplied(method: UnaryMethod, error: EtcdError): boolean {
  if (UNARY[method].effect === "reads" || !UNSURE.has(error.code)) return false;
  const name = errorName(error);
  return name === null || !REFUSED.has(name);
}

/** Whether an error is fatal to a stream, so that it is not reopened (clientv3, isHaltErr). */
export function isHalt({ code, message }: EtcdError): boolean {
  if (errorName({ code, message }) === "NoLeader") return true;
  return code !== CODES.Unavailable && code !== CODES.Internal;
}
