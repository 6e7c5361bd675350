/**
 * The etcd client for lab programs: unary calls, a single keep-alive like jetcd's `keepAliveOnce`, and watch events.
 */
import { type Micros, SECOND } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { Env, ProcessInput, Stamp } from "../../bus/process.ts";
import { type Driver, type DriverOutcome, NO_OUTCOMES } from "../contract/driver.ts";
import type { Bytes } from "./core/api/bytes.ts";
import type { LeaseId } from "./core/api/ids.ts";
import { LeaseKeepAliveRequest } from "./core/api/messages.ts";
import type { RequestOf, UnaryMethod } from "./core/api/methods.ts";
import { create } from "./core/api/proto.ts";
import { type ClientOutcome, EtcdClient } from "./core/client/client.ts";
import { etcdClientConfig } from "./core/client/config.ts";
import type { WatchOptions } from "./core/client/watcher.ts";

export type EtcdRequest =
  | {
      readonly [M in UnaryMethod]: { readonly type: "call"; readonly method: M; readonly body: Partial<RequestOf<M>> };
    }[UnaryMethod]
  | { readonly type: "keep-alive"; readonly lease: LeaseId }
  | { readonly type: "watch"; readonly key: Bytes; readonly options: WatchOptions };

/** The last event of a watch. `compacted` means that its start revision has been compacted. */
export interface WatchOver {
  readonly type: "watch-over";
  readonly compacted: boolean;
}

/** Whether a call failed because its lease has ended, so that a retry cannot succeed. */
export function isLeaseGone(got: { readonly type: string; readonly error?: string }): boolean {
  return got.type === "error" && (got.error?.endsWith("requested lease not found") ?? false);
}

interface KeepAlive {
  readonly ticket: number;
  readonly stream: number;
  readonly deadline: Micros | null;
}

interface Saved {
  readonly client: unknown;
  readonly beats: readonly KeepAlive[];
  readonly forgotten: readonly number[];
}

/** Keep-alives are numbered from here, so that they do not collide with the client's tickets. */
const FIRST_KEEP_ALIVE_TICKET = 1_000_000_000;

export class EtcdDriver implements Driver {
  readonly #client: EtcdClient;
  #keepAlives: KeepAlive[] = [];
  #keepAliveCount = 0;
  #forgotten = new Set<number>();

  constructor(servers: readonly ProcessId[], env: Env) {
    this.#client = new EtcdClient(
      etcdClientConfig(servers, {
        balance: "pick-first",
        backOffMin: 200_000,
        backOffMax: SECOND,
        dialTimeout: 2_000_000,
      }),
      env,
    );
  }

  call(asked: object, timeout: Micros | null): number {
    const request = asked as EtcdRequest;
    if (request.type === "call") return this.#client.call(request.method, request.body, { timeout });
    if (request.type === "watch") throw new Error("a watch is not a call");
    const stream = this.#client.open("Lease/LeaseKeepAlive");
    this.#client.send(stream, create(LeaseKeepAliveRequest, { id: request.lease }));
    this.#keepAliveCount += 1;
    const ticket = FIRST_KEEP_ALIVE_TICKET + this.#keepAliveCount;
    this.#keepAlives.push({ ticket, stream, deadline: timeout === null ? null : this.#client.now + timeout });
    return ticket;
  }

  watch(asked: object): number {
    const request = asked as EtcdRequest;
    if (request.type !== "watch") throw new Error("not a watch");
    return this.#client.watch(request.key, request.options);
  }

  unwatch(watch: number): void {
    this.#client.discardWatch(watch);
  }

  forget(ticket: number): void {
    this.#forgotten.add(ticket);
  }

  cancel(ticket: number): void {
    const beat = this.#keepAlives.find((one) => one.ticket === ticket);
    if (beat !== undefined) this.#endKeepAlive(beat);
    else if (ticket < FIRST_KEEP_ALIVE_TICKET) this.#client.discard(ticket);
  }

  on(input: ProcessInput, stamp: Stamp): readonly DriverOutcome[] {
    const outcomes = this.#translate(this.#client.on(input, stamp));
    return this.#keepAlives.length === 0 ? outcomes : [...outcomes, ...this.#expireKeepAlives()];
  }

  take(): readonly DriverOutcome[] {
    return this.#translate(this.#client.take());
  }

  timers(): Micros[] {
    return this.#client.timers(this.#keepAlives.map(({ deadline }) => deadline));
  }

  checkpoint(): unknown {
    const saved: Saved = {
      client: this.#client.checkpoint(),
      beats: [...this.#keepAlives],
      forgotten: [...this.#forgotten],
    };
    return { ...saved, beatCount: this.#keepAliveCount };
  }

  restore(checkpoint: unknown): void {
    const { client, beats, forgotten, beatCount } = checkpoint as Saved & { readonly beatCount: number };
    this.#client.restore(client);
    this.#keepAlives = [...beats];
    this.#forgotten = new Set(forgotten);
    this.#keepAliveCount = beatCount;
  }

  #translate(outcomes: readonly ClientOutcome[]): readonly DriverOutcome[] {
    if (outcomes.length === 0) return NO_OUTCOMES;
    const results: DriverOutcome[] = [];
    for (const outcome of outcomes) {
      switch (outcome.type) {
        case "answer":
          this.#report(results, { type: "answer", ticket: outcome.ticket, body: outcome.body });
          break;
        case "failed": {
          const { ticket, error, unknown } = outcome;
          this.#report(results, { type: "error", ticket, error: error.message, unknown });
          break;
        }
        case "message": {
          const beat = this.#keepAlives.find(({ stream }) => stream === outcome.ticket);
          if (beat === undefined) break;
          this.#endKeepAlive(beat);
          this.#report(results, { type: "answer", ticket: beat.ticket, body: outcome.body });
          break;
        }
        case "ended": {
          const beat = this.#keepAlives.find(({ stream }) => stream === outcome.ticket);
          if (beat === undefined) break;
          this.#keepAlives = this.#keepAlives.filter((one) => one !== beat);
          const error = outcome.error?.message ?? "the stream ended";
          this.#report(results, { type: "error", ticket: beat.ticket, error, unknown: true });
          break;
        }
        case "watch-events":
          for (const event of outcome.events) results.push({ type: "event", watch: outcome.watch, event });
          break;
        case "watch-closed": {
          const event: WatchOver = { type: "watch-over", compacted: outcome.compactRevision > 0 };
          results.push({ type: "event", watch: outcome.watch, event });
          break;
        }
        default:
          break;
      }
    }
    return results;
  }

  #report(results: DriverOutcome[], outcome: Exclude<DriverOutcome, { readonly type: "event" }>): void {
    if (!this.#forgotten.delete(outcome.ticket)) results.push(outcome);
  }

  #expireKeepAlives(): DriverOutcome[] {
    const results: DriverOutcome[] = [];
    for (const beat of this.#keepAlives) {
      if (beat.deadline === null || beat.deadline > this.#client.now) continue;
      this.#endKeepAlive(beat);
      this.#report(results, { type: "error", ticket: beat.ticket, error: "no answer in time", unknown: true });
    }
    return results;
  }

  #endKeepAlive(beat: KeepAlive): void {
    this.#client.discard(beat.stream);
    this.#keepAlives = this.#keepAlives.filter((one) => one !== beat);
  }
}
