/**
 * A client that uses etcd as a typical service does: it watches prefixes, creates default configuration, and registers
 * itself under a lease. It retries failed calls, and registers again after it has lost its lease.
 */
import { type Micros, SECOND } from "../../../../base/units.ts";
import type { Env, Process, ProcessInput, Stamp } from "../../../../bus/process.ts";
import { nearest } from "../../../../bus/timers.ts";
import { type Bytes, prefixEnd } from "../api/bytes.ts";
import { type LeaseId, NO_LEASE } from "../api/ids.ts";
import { Compare, PutRequest, RequestOp } from "../api/messages.ts";
import type { ResponseOf } from "../api/methods.ts";
import { create } from "../api/proto.ts";
import type { EtcdTicket } from "./channel.ts";
import { type ClientOutcome, EtcdClient } from "./client.ts";
import type { EtcdClientConfig } from "./config.ts";

export type ServiceStep =
  /** Creates the key unless it exists, so that a restart does not overwrite a newer value. */
  | { readonly do: "default"; readonly key: Bytes; readonly value: Bytes }
  | { readonly do: "grant"; readonly ttl: number; readonly keepAlive: boolean }
  /** Puts the key under the lease of the last `grant`. */
  | { readonly do: "register"; readonly key: Bytes; readonly value: Bytes };

export interface ServiceConfig {
  readonly client: EtcdClientConfig;
  /** The delay before the first step of the first incarnation. */
  readonly startAfter: Micros;
  readonly watchedPrefix?: Bytes;
  readonly steps: readonly ServiceStep[];
}

const RETRY_AFTER: Micros = SECOND;

interface State {
  /** The index of the step that is in flight or due. */
  step: number;
  ticket: EtcdTicket | null;
  dueAt: Micros | null;
  lease: LeaseId;
  isWatching: boolean;
}

export class Service implements Process {
  readonly #config: ServiceConfig;
  readonly #env: Env;
  readonly #client: EtcdClient;
  #state: State = { step: 0, ticket: null, dueAt: null, lease: NO_LEASE, isWatching: false };

  constructor(config: ServiceConfig, env: Env) {
    this.#config = config;
    this.#env = env;
    this.#client = new EtcdClient(config.client, env);
  }

  step(input: ProcessInput, stamp: Stamp): void {
    const outcomes = this.#client.on(input, stamp);
    if (input.type === "boot") this.#schedule(input.incarnation > 1 ? 0 : this.#config.startAfter);
    for (const outcome of outcomes) this.#onOutcome(outcome);
    const { dueAt } = this.#state;
    if (dueAt !== null && dueAt <= stamp.mono) this.#proceed();
  }

  flush(): void {
    for (const outcome of this.#client.take()) this.#onOutcome(outcome);
    const timers = this.#client.timers([this.#state.dueAt]);
    this.#env.out.wake(nearest(timers), timers);
  }

  checkpoint(): unknown {
    return { state: { ...this.#state }, client: this.#client.checkpoint() };
  }

  restore(checkpoint: unknown): void {
    const { state, client } = checkpoint as { readonly state: State; readonly client: unknown };
    this.#state = { ...state };
    this.#client.restore(client);
  }

  #schedule(delay: Micros): void {
    this.#state.dueAt = this.#client.now + Math.max(1, delay);
  }

  #proceed(): void {
    const state = this.#state;
    const { watchedPrefix, steps } = this.#config;
    state.dueAt = null;
    if (watchedPrefix !== undefined && !state.isWatching) {
      this.#client.watch(watchedPrefix, { rangeEnd: prefixEnd(watchedPrefix) });
      state.isWatching = true;
    }
    const step = steps[state.step];
    if (step !== undefined && state.ticket === null) state.ticket = this.#call(step);
  }

  #call(step: ServiceStep): EtcdTicket {
    if (step.do === "grant") return this.#client.call("Lease/LeaseGrant", { ttl: step.ttl });
    const { key, value } = step;
    if (step.do === "register") return this.#client.call("KV/Put", { key, value, lease: this.#state.lease });
    return this.#client.call("KV/Txn", {
      compare: [create(Compare, { target: "CREATE", result: "EQUAL", key, createRevision: 0 })],
      success: [create(RequestOp, { requestPut: create(PutRequest, { key, value }) })],
    });
  }

  #onOutcome(outcome: ClientOutcome): void {
    const state = this.#state;
    if (outcome.type === "answer" && outcome.ticket === state.ticket) this.#onResponse(outcome.body);
    else if (outcome.type === "failed" && outcome.ticket === state.ticket) this.#startOver();
    else if (outcome.type === "keep-alive-ended" && outcome.lease === state.lease) this.#startOver();
    else if (outcome.type === "watch-closed") {
      state.isWatching = false;
      this.#schedule(RETRY_AFTER);
    }
  }

  #onResponse(body: object): void {
    const state = this.#state;
    const step = this.#config.steps[state.step];
    if (step?.do === "grant") {
      state.lease = (body as ResponseOf<"Lease/LeaseGrant">).id;
      if (step.keepAlive) this.#client.keepAlive(state.lease);
    }
    state.ticket = null;
    state.step += 1;
    this.#schedule(0);
  }

  /** Every step can be repeated safely. An abandoned lease expires by itself. */
  #startOver(): void {
    const { ticket, lease, isWatching } = this.#state;
    if (ticket !== null) this.#client.discard(ticket);
    this.#client.releaseLease(lease);
    this.#state = { step: 0, ticket: null, dueAt: null, lease: NO_LEASE, isWatching };
    this.#schedule(RETRY_AFTER);
  }
}
