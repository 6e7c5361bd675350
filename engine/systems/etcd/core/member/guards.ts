/**
 * Authorization for RPCs that no key permission covers (etcd server/etcdserver/api/v3rpc: `requireAuthInfo`,
 * `isPermitted`). Each is open to everyone, to authenticated users, or to root.
 */
import type { EtcdError } from "../api/errors.ts";
import type { AlarmRequest } from "../api/messages.ts";
import { type GrpcMetadata, METHODS, type StreamMethod, type UnaryMethod } from "../api/methods.ts";
import type { EtcdRules } from "../releases.ts";
import { isFailure, type MemberCore } from "./core.ts";
import { asUnknownError } from "./responses.ts";

/** Returns an error if the caller may not make this call. */
export function checkAccess(
  { state: { auth, rules } }: MemberCore,
  method: UnaryMethod | StreamMethod,
  { token }: GrpcMetadata,
  body: object,
): EtcdError | null {
  const { needs, since } = METHODS[method].access ?? {};
  if (!auth.enabled || needs === undefined || (since !== undefined && !rules[since])) return null;
  const isLook = method === "Maintenance/Alarm" && (body as AlarmRequest).action === "GET";
  const info = auth.infoOf(token);
  if (info !== null && isFailure(info)) return authError(info, rules);
  const refused = needs === "user" || isLook ? auth.checkAuthenticated(info) : auth.checkAdmin(info);
  return refused === null ? null : authError(refused, rules);
}

/** Older releases guarded only the Maintenance service, and returned its errors unconverted. */
function authError(refused: EtcdError, rules: EtcdRules): EtcdError {
  return rules.maintenanceGuarded ? refused : asUnknownError(refused);
}
