/** The close-up of an election: the Lease as etcd stores it, the HTTP requests, and each pod's count. */
import { type Micros, SECOND } from "../../../base/units.ts";
import type { AnyEvent } from "../../../bus/events.ts";
import type { CloseUp, RecordReader, ShortRequest, TimerReader } from "../../../systems/contract/close-up.ts";
import type { ApiFrame, ApiResponse, LeaseSpec } from "../../../systems/kubernetes/core/api.ts";
import { LeaseOracle } from "../../../systems/kubernetes/oracle.ts";
import type { ClientTimer, RecordFields, RequestResult } from "../../../trace/close-up.ts";
import { clientIds, type LabConfig, paramsOf } from "../../config.ts";
import type { LockParams } from "../../program.ts";
import { serialized, settingsOf } from "./elector.ts";

export const closeUp = (config: LabConfig): CloseUp => ({
  record: leaseReader(config.lock),
  requestIn,
  timerOf: (client) => new ElectorTimer(paramsOf(config, clientIds(config).indexOf(client))),
});

function leaseReader(name: string): RecordReader {
  const oracle = new LeaseOracle(name);
  const fields = (): RecordFields | null => {
    const { lease } = oracle;
    if (lease === null) return null;
    const { holderIdentity: identity, leaseDurationSeconds = 0, leaseTransitions = 0 } = lease.spec;
    return {
      holder: identity ? { identity } : null,
      resourceVersion: lease.metadata.resourceVersion ?? "",
      duration: String(leaseDurationSeconds),
      transitions: String(leaseTransitions),
    };
  };
  return {
    add: (traced) => oracle.add(traced),
    record: () => ({
      kind: "lease",
      name,
      shown: ["holder", "resourceVersion", "duration", "transitions"],
      copies: [{ server: null, fields: fields() }],
    }),
  };
}

const responseIn = (data: unknown): ApiResponse => (data as Extract<ApiFrame, { type: "http-response" }>).response;

function requestIn(data: unknown): ShortRequest | null {
  const frame = data as ApiFrame;
  if (frame.type !== "http-request") return null;
  const { request } = frame;
  const text =
    request.method === "PUT" ? `PUT resourceVersion ${request.lease.metadata.resourceVersion}` : request.method;
  const resultsIn = (response: unknown): RequestResult[] => {
    const { code, lease, reason = "" } = responseIn(response);
    if (lease === undefined) return [{ is: "text", value: `${code} ${reason}`.trim(), isFailure: true }];
    const version = lease.metadata.resourceVersion ?? "";
    return [request.method === "GET" ? { is: "text", value: `resourceVersion ${version}` } : { is: "stored", version }];
  };
  return { text, resultsIn };
}

/** A candidate counts from the last change that it has read. A leader waits to renew, and then has a deadline. */
class ElectorTimer implements TimerReader {
  timer: ClientTimer | null = null;
  readonly #params: LockParams;
  #received: LeaseSpec = {};
  #observed = "";

  constructor(params: LockParams) {
    this.#params = params;
  }

  receive(response: unknown): void {
    this.#received = responseIn(response).lease?.spec ?? this.#received;
  }

  add(event: AnyEvent, now: Micros): void {
    if (event.type !== "program-step") return;
    const { timer } = this;
    const { thread, step } = event;
    if (thread !== "renew" && step === "judge") this.#observe(now);
    // Without a Lease there is nothing to wait for.
    else if (thread !== "renew" && step === "create") this.timer = null;
    else if (step === "round") this.#startRenewing(now);
    else if (step === "rest" && timer?.is !== "renewal")
      this.timer = { is: "renewal", startedAt: now, span: this.#params.retry };
    else if (step === "stopped" || step === "release-get") this.timer = afterLeading(timer, thread);
  }

  #startRenewing(now: Micros): void {
    const counted = this.timer?.is === "unchanged" && { counted: now - this.timer.startedAt };
    this.timer = { is: "renewing", startedAt: now, span: settingsOf(this.#params).renewDeadline, ...counted };
  }

  #observe(now: Micros): void {
    const observed = serialized(this.#received);
    if (observed === this.#observed) return;
    this.#observed = observed;
    this.timer = { is: "unchanged", startedAt: now, span: (this.#received.leaseDurationSeconds ?? 0) * SECOND };
  }
}

/** The thread that renews stops only at its deadline. The main thread stops when the work is done. */
function afterLeading(timer: ClientTimer | null, thread: string): ClientTimer | null {
  if (timer?.is === "gaveUp") return timer;
  return timer?.is === "renewing" && thread === "renew" ? { ...timer, is: "gaveUp" } : null;
}
