/** Helpers that build response headers and errors, including etcd's special cases. */
import { CODES, type EtcdError, etcdError } from "../api/errors.ts";
import { NO_MEMBER } from "../api/ids.ts";
import { ResponseHeader } from "../api/messages.ts";
import type { GrpcMetadata } from "../api/methods.ts";
import { create } from "../api/proto.ts";
import { isFailure, type MemberCore } from "./core.ts";

/** A sentinel for responses whose header etcd omits. */
const NO_HEADER = create(ResponseHeader);

export function withoutHeader(response: object): object {
  return isFailure(response) ? response : { ...response, header: NO_HEADER };
}

/** Fills in the response header, unless it is already complete. */
export function withResponseHeader(core: MemberCore, response: object): { readonly header: ResponseHeader | null } {
  const { header } = response as { readonly header?: ResponseHeader | null };
  if (header === NO_HEADER) return { ...response, header: null };
  if (header !== undefined && header !== null && header.memberId !== NO_MEMBER) return { ...response, header };
  return { ...response, header: core.header(header ?? null) };
}

/** The Maintenance service returns auth store errors unconverted, so gRPC gives them the code Unknown. */
export function asUnknownError({ message }: EtcdError): EtcdError {
  return { code: CODES.Unknown, message: message.replace("etcdserver:", "auth:") };
}

export function notForLearner({ state }: MemberCore): EtcdError {
  return etcdError(state.rules.learnerRefusesForGood ? "RefusedByLearner" : "NotSupportedForLearner");
}

export function failedPrecondition(message: string): EtcdError {
  return { code: CODES.FailedPrecondition, message };
}

export function invalidArgument(message: string): EtcdError {
  return { code: CODES.InvalidArgument, message };
}

/** Returns an error unless the caller has the root role. */
export function requireAdmin({ state }: MemberCore, { token }: GrpcMetadata): EtcdError | null {
  const info = state.auth.infoOf(token);
  return info !== null && isFailure(info) ? info : state.auth.checkAdmin(info);
}
