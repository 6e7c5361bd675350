/** Steps shared by the etcd programs: calls with a timeout, and granting, renewing and revoking leases. */
import { type Micros, SECOND } from "../../base/units.ts";
import type { LeaseId } from "../../systems/etcd/core/api/ids.ts";
import type { ResponseHeader } from "../../systems/etcd/core/api/messages.ts";
import type { RequestOf, UnaryMethod } from "../../systems/etcd/core/api/methods.ts";
import type { EtcdRequest } from "../../systems/etcd/driver.ts";
import type { StepAction, LockParams, ProgramStep } from "../program.ts";

const CALL_TIMEOUT: Micros = 10 * SECOND;
const BEAT_TIMEOUT: Micros = 1 * SECOND;

export function callAction<M extends UnaryMethod>(
  method: M,
  body: Partial<RequestOf<M>>,
  timeout: Micros | null = CALL_TIMEOUT,
): StepAction<EtcdRequest> {
  return { do: "call", request: { type: "call", method, body } as EtcdRequest, timeout };
}

export function grantAction({ ttl }: LockParams): StepAction<EtcdRequest> {
  return callAction("Lease/LeaseGrant", { ttl: Math.ceil(ttl / SECOND) });
}

export function revokeAction(lease: LeaseId): StepAction<EtcdRequest> {
  return callAction("Lease/LeaseRevoke", { id: lease });
}

export function renewAction(lease: LeaseId): StepAction<EtcdRequest> {
  return { do: "call", request: { type: "keep-alive", lease }, timeout: BEAT_TIMEOUT };
}

interface HeartbeatLocals {
  readonly params: LockParams;
  /** When the last renewal was due. */
  readonly beats: Micros;
}

/** Sleeps until the next renewal. A late renewal delays all later ones. */
export function beatSleep<L extends HeartbeatLocals>(): ProgramStep<L, EtcdRequest> {
  return {
    act: (l) => ({ do: "sleep", until: l.beats + l.params.beatEvery }),
    then: (l, _got, { mono }) => ({
      to: "beat",
      set: { beats: Math.max(mono, l.beats + l.params.beatEvery) } as Partial<L>,
    }),
  };
}

export function revisionOf(header: ResponseHeader | null): number {
  return header?.revision ?? 0;
}
