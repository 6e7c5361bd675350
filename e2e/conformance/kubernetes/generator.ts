/**
 * Generates random Kubernetes programs. Odd seeds give direct API calls, many of them invalid, and even seeds an
 * election with faults.
 */
import { type Rng, rngFor } from "../../../engine/base/rng.ts";
import { MS, SECOND } from "../../../engine/base/units.ts";
import { LOCK } from "../../../engine/labs/locks/kube-lease/lock.ts";
import type { ApiRequest } from "../../../engine/systems/kubernetes/core/api.ts";
import { ELECTED, type ElectorLine, type KubeLine, type ElectorFault } from "./recording.ts";

const ENDS_AT = 90 * SECOND;

const pick = <T>(rng: Rng, ...among: readonly T[]): T => among[rng.below(among.length)] as T;

export function programOf(seed: number): readonly KubeLine[] {
  const rng = rngFor(seed, "kubernetes");
  if (seed % 2 === 1)
    return [{ op: "case" }, ...Array.from({ length: 60 }, () => ({ op: "call", request: request(rng) }) as const)];
  return [
    { op: "case", endsAt: ENDS_AT },
    ...Array.from({ length: rng.between(2, 4) }, (_, i) => elector(rng, i + 1)),
    ...Array.from(
      { length: rng.below(4) },
      () => ({ op: "call", at: rng.below(ENDS_AT), request: request(rng) }) as const,
    ),
  ];
}

function request(rng: Rng): ApiRequest {
  const mostly = (usual: unknown, ...odd: readonly unknown[]) => (rng.below(6) > 0 ? usual : pick(rng, ...odd));
  const method = pick(rng, "GET", "POST", "PUT", "PUT", "PUT", "DELETE");
  const name = mostly(ELECTED, "other.one", "Upper", "a_b", "x".repeat(254), "锁");
  const version = {
    uid: mostly(pick(rng, undefined, "$uid"), "$uid1", "none", ""),
    resourceVersion: mostly(
      method === "POST" ? undefined : "$v",
      "$v1",
      "$v3",
      "$v999",
      undefined,
      "",
      "0",
      "abc",
      "-1",
    ),
  };
  const metadata = {
    name: mostly(name, name, "another", undefined),
    namespace: mostly(undefined, "default", "", "kube-system"),
    ...version,
  };
  const spec = {
    holderIdentity: mostly(pick(rng, "a", "b"), "", undefined, "甲"),
    leaseDurationSeconds: mostly(15, 0, -1, 1, undefined),
    leaseTransitions: mostly(0, 7, -1, undefined),
    renewTime: mostly(undefined, "2027-01-15T08:00:00.000001Z"),
  };
  const body =
    method === "DELETE"
      ? { preconditions: pick<object>(rng, {}, version) }
      : method !== "GET" && { lease: { metadata, spec } };
  return JSON.parse(JSON.stringify({ method, ...(method !== "POST" && { name }), ...body })) as ApiRequest;
}

function elector(rng: Rng, id: number): ElectorLine {
  const timing =
    rng.below(3) > 0
      ? { ttl: 15 * SECOND, renewDeadline: 10 * SECOND, retry: 2 * SECOND }
      : {
          ttl: rng.between(6, 30) * 500 * MS,
          renewDeadline: rng.between(1, 7) * SECOND,
          retry: rng.between(6, 25) * 100 * MS,
        };
  return {
    op: "elector",
    id,
    variant: pick(rng, ...Object.keys(LOCK.variants)),
    startAt: rng.below(pick(rng, 20 * MS, 9 * SECOND)),
    ...timing,
    releaseOnCancel: rng.below(2) === 0,
    work: rng.between(SECOND, 60 * SECOND),
    takes: rng.between(MS, 80 * MS),
    troubles: Array.from({ length: rng.below(4) }, () => randomFault(rng)),
  };
}

function randomFault(rng: Rng): ElectorFault {
  const from = rng.below(60 * SECOND);
  const span = { from, to: from + rng.below(25 * SECOND) };
  if (rng.below(4) === 0) return { ...span, takes: rng.between(SECOND, 6 * SECOND) };
  return { ...span, takes: rng.between(MS, 9 * MS), lost: pick(rng, "request", "answer", "connection") };
}
