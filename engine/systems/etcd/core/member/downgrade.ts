/**
 * The Downgrade RPC (3.5 and newer; etcd server/etcdserver/v3_server.go): validate, enable or cancel a downgrade by one
 * minor version. An enabled downgrade stays in effect until it is cancelled, because simulated members are never
 * replaced by older ones.
 */
import { type Micros, SECOND } from "../../../../base/units.ts";
import { CODES, type EtcdError } from "../api/errors.ts";
import { DowngradeInfoSetRequest, DowngradeResponse } from "../api/messages.ts";
import type { RequestOf } from "../api/methods.ts";
import { create, type Of } from "../api/proto.ts";
import { lineOf } from "../releases.ts";
import type { EtcdState } from "../state.ts";
import { invalid, precondition } from "./responses.ts";

export const NO_DOWNGRADES: EtcdError = { code: CODES.Unimplemented, message: "unknown method Downgrade" };
/** As semver has them; etcd reads 3.4 as 3.4.0. */
const VERSION = /^(\d+)\.(\d+)(?:\.\d+(?:-[0-9A-Za-z.-]+)?(?:\+[0-9A-Za-z.-]+)?)?$/u;

/** How often a leader looks whether the cluster's version has to change (monitorVersionInterval). */
const MONITOR_EVERY: Micros = 4 * SECOND;

type Asked = RequestOf<"Maintenance/Downgrade">;

/** Validation before the linearizable read. */
export function badTarget({ action, version }: Asked): EtcdError | null {
  const isBad = action !== "CANCEL" && !VERSION.test(version);
  return isBad ? invalid("etcdserver: wrong downgrade target version format") : null;
}

/** After the linearizable read: either the response, or the request to propose. */
export function downgradeOf(
  { action, version }: Asked,
  { clusterVersion, downgrade }: EtcdState,
): { readonly answer: object | EtcdError } | { readonly set: Of<typeof DowngradeInfoSetRequest> } {
  const answer = create(DowngradeResponse, { version: lineOf(clusterVersion) });
  // That there was nothing to cancel, etcd only logs.
  if (action === "CANCEL") return downgrade === null ? { answer } : { set: create(DowngradeInfoSetRequest) };
  const [target, own] = [minorOf(version), minorOf(clusterVersion)];
  if (target.major !== own.major || target.minor !== own.minor - 1)
    return { answer: invalid("etcdserver: invalid downgrade target version") };
  if (downgrade !== null) return { answer: precondition("etcdserver: cluster has a downgrade job in progress") };
  if (action === "VALIDATE") return { answer };
  return { set: create(DowngradeInfoSetRequest, { enabled: true, ver: `${target.major}.${target.minor}.0` }) };
}

/** When to look next; null while the cluster has the version that it should have. */
export function nextVersionCheck({ clusterVersion, versionDue }: EtcdState, awake: Micros): Micros | null {
  return clusterVersion === versionDue ? null : (Math.floor(awake / MONITOR_EVERY) + 1) * MONITOR_EVERY;
}

function minorOf(version: string): { readonly major: number; readonly minor: number } {
  const [, major, minor] = VERSION.exec(version) ?? [];
  return { major: Number(major), minor: Number(minor) };
}
