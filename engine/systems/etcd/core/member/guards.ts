/**
 * Who may make a call while users are kept, where no key of the store guards it (etcd server/etcdserver/api/v3rpc:
 * `requireAuthInfo`, `isPermitted`): anybody, whoever has a name, or root.
 */
import type { EtcdError } from "../api/errors.ts";
import type { AlarmRequest } from "../api/messages.ts";
import type { Metadata, StreamMethod, UnaryMethod } from "../api/methods.ts";
import type { Rules } from "../releases.ts";
import { unmapped } from "./answers.ts";
import { type Core, isFailure } from "./core.ts";

type Who = "named" | "root";

/** With the rule since which it is so; null: always. */
const GUARDS: Partial<Record<UnaryMethod | StreamMethod, readonly [Who, keyof Rules | null]>> = {
  "KV/Compact": ["root", "nobodyRefused"],
  "Lease/LeaseGrant": ["named", "nobodyRefused"],
  "Lease/LeaseRevoke": ["named", "nobodyRefused"],
  "Lease/LeaseTimeToLive": ["named", "nobodyRefused"],
  "Lease/LeaseKeepAlive": ["named", "nobodyRefused"],
  "Lease/LeaseLeases": ["named", "nobodyRefused"],
  "Cluster/MemberList": ["named", "nobodyRefused"],
  "Maintenance/Status": ["named", "nobodyRefused"],
  "Maintenance/Alarm": ["root", "nobodyRefused"],
  "Maintenance/MoveLeader": ["root", "maintenanceGuarded"],
  "Maintenance/Downgrade": ["root", "maintenanceGuarded"],
  "Maintenance/Defragment": ["root", null],
  "Maintenance/Hash": ["root", null],
  "Maintenance/HashKV": ["root", null],
  "Maintenance/Snapshot": ["root", null],
};

/** Why a call is not this caller's. */
export function guarded(
  { state: { auth, rules } }: Core,
  method: UnaryMethod | StreamMethod,
  { token }: Metadata,
  body: object,
): EtcdError | null {
  const [who, since] = GUARDS[method] ?? [];
  if (!auth.enabled || who === undefined || (since !== null && since !== undefined && !rules[since])) return null;
  const isLook = method === "Maintenance/Alarm" && (body as AlarmRequest).action === "GET";
  const info = auth.infoOf(token);
  if (info !== null && isFailure(info)) return told(info, rules);
  const refused = who === "named" || isLook ? auth.checkNamed(info) : auth.checkAdmin(info);
  return refused === null ? null : told(refused, rules);
}

/** Only maintenance was guarded before it spoke as the others do. */
function told(refused: EtcdError, rules: Rules): EtcdError {
  return rules.maintenanceGuarded ? refused : unmapped(refused);
}
