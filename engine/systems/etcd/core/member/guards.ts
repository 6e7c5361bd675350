/**
 * Authorization for RPCs that no key permission covers (etcd server/etcdserver/api/v3rpc: `requireAuthInfo`,
 * `isPermitted`). Each is open to everyone, to authenticated users, or to root.
 */
import type { EtcdError } from "../api/errors.ts";
import type { AlarmRequest } from "../api/messages.ts";
import type { GrpcMetadata, StreamMethod, UnaryMethod } from "../api/methods.ts";
import type { EtcdRules } from "../releases.ts";
import { isFailure, type MemberCore } from "./core.ts";
import { asUnknownError } from "./responses.ts";

type RequiredUser = "named" | "root";

/** The required user, and the release rule that introduced the check (null: all releases). */
const GUARDS: Partial<Record<UnaryMethod | StreamMethod, readonly [RequiredUser, keyof EtcdRules | null]>> = {
  "KV/Compact": ["root", "anonymousRefused"],
  "Lease/LeaseGrant": ["named", "anonymousRefused"],
  "Lease/LeaseRevoke": ["named", "anonymousRefused"],
  "Lease/LeaseTimeToLive": ["named", "anonymousRefused"],
  "Lease/LeaseKeepAlive": ["named", "anonymousRefused"],
  "Lease/LeaseLeases": ["named", "anonymousRefused"],
  "Cluster/MemberList": ["named", "anonymousRefused"],
  "Maintenance/Status": ["named", "anonymousRefused"],
  "Maintenance/Alarm": ["root", "anonymousRefused"],
  "Maintenance/MoveLeader": ["root", "maintenanceGuarded"],
  "Maintenance/Downgrade": ["root", "maintenanceGuarded"],
  "Maintenance/Defragment": ["root", null],
  "Maintenance/Hash": ["root", null],
  "Maintenance/HashKV": ["root", null],
  "Maintenance/Snapshot": ["root", null],
};

/** Returns an error if the caller may not make this call. */
export function checkAccess(
  { state: { auth, rules } }: MemberCore,
  method: UnaryMethod | StreamMethod,
  { token }: GrpcMetadata,
  body: object,
): EtcdError | null {
  const [who, since] = GUARDS[method] ?? [];
  if (!auth.enabled || who === undefined || (since !== null && since !== undefined && !rules[since])) return null;
  const isLook = method === "Maintenance/Alarm" && (body as AlarmRequest).action === "GET";
  const info = auth.infoOf(token);
  if (info !== null && isFailure(info)) return authError(info, rules);
  const refused = who === "named" || isLook ? auth.checkAuthenticated(info) : auth.checkAdmin(info);
  return refused === null ? null : authError(refused, rules);
}

/** Older releases guarded only the Maintenance service, and returned its errors unconverted. */
function authError(refused: EtcdError, rules: EtcdRules): EtcdError {
  return rules.maintenanceGuarded ? refused : asUnknownError(refused);
}
