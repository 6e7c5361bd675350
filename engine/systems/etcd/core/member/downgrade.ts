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
import { invalidArgument, failedPrecondition } from "./responses.ts";

export const NO_DOWNGRADES: EtcdError = { code: CODES.Unimplemented, message: "unknown method Downgrade" };
/** A semantic version. The patch number is optional: etcd reads 3.4 as 3.4.0. */
const VERSION = /^(\d+)\.(\d+)(?:\.\d+(?:-[0-9A-Za-z.-]+)?(?:\+[0-9A-Za-z.-]+)?)?$/u;

/** The interval at which the leader checks whether the cluster version must change (monitorVersionInterval). */
const MONITOR_EVERY: Micros = 4 * SECOND;

type Asked = RequestOf<"Maintenance/Downgrade">;

/** Validates the target version. Runs before the linearizable read. */
export function badTarget({ action, version }: Asked): EtcdError | null {
  const isBad = action !== "CANCEL" && !VERSION.test(version);
  return isBad ? invalidArgument("etcdserver: wrong downgrade target version format") : null;
}

/** Returns either the response or the request to propose. Runs after the linearizable read. */
export function downgradeOf(
  { action, version }: Asked,
  { clusterVersion, downgrade }: EtcdState,
): { readonly answer: object | EtcdError } | { readonly set: Of<typeof DowngradeInfoSetRequest> } {
  const answer = create(DowngradeResponse, { version: lineOf(clusterVersion) });
  // If there is no downgrade to cancel, etcd logs that and returns success.
  if (action === "CANCEL") return downgrade === null ? { answer } : { set: create(DowngradeInfoSetRequest) };
  const [target, own] = [minorOf(version), minorOf(clusterVersion)];
  if (target.major !== own.major || target.minor !== own.minor - 1)
    return { answer: invalidArgument("etcdserver: invalid downgrade target version") };
  if (downgrade !== null) return { answer: failedPrecondition("etcdserver: cluster has a downgrade job in progress") };
  if (action === "VALIDATE") return { answer };
  return { set: create(DowngradeInfoSetRequest, { enabled: true, ver: `${target.major}.${target.minor}.0` }) };
}

/** The time of the next version check; null while the cluster version is up to date. */
export function nextVersionCheck({ clusterVersion, versionDue }: EtcdState, awake: Micros): Micros | null {
  return clusterVersion === versionDue ? null : (Math.floor(awake / MONITOR_EVERY) + 1) * MONITOR_EVERY;
}

function minorOf(version: string): { readonly major: number; readonly minor: number } {
  const [, major, minor] = VERSION.exec(version) ?? [];
  return { major: Number(major), minor: Number(minor) };
}
