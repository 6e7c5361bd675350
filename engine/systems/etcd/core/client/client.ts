/**
 * An etcd client library for simulated processes. A request returns a ticket at once, and its result arrives as an
 * outcome of a later input. The owning process passes its inputs to `on`, handles the outcomes, and schedules a wake-up
 * at `wakeAt()`.
 *
 *     channel.ts        calls and streams: balancing, retries, deadlines, tokens
 *     watcher.ts        watches that survive a broken stream
 *     lease-keeper.ts   lease keep-alives
 *
 * Sessions, locks, elections and STM are in `../concurrency/client.ts`.
 */
import { rngFromState, type RngState } from "../../../../base/rng.ts";
import type { Micros } from "../../../../base/units.ts";
import type { Env, ProcessInput, Stamp } from "../../../../bus/process.ts";
import { nearest, running } from "../../../../bus/timers.ts";
import type { Bytes } from "../api/bytes.ts";
import type { LeaseId } from "../api/ids.ts";
import { type RequestOf, type StreamMethod, UNARY, type UnaryMethod } from "../api/methods.ts";
import { create, type Descriptor } from "../api/proto.ts";
import { type CallOptions, Channel, type ChannelOutcome, type EtcdTicket } from "./channel.ts";
import type { EtcdClientConfig } from "./config.ts";
import { type KeeperOutcome, LeaseKeeper } from "./lease-keeper.ts";
import { Watcher, type WatchOptions, type WatchOutcome } from "./watcher.ts";

export type ClientOutcome = ChannelOutcome | WatchOutcome | KeeperOutcome;

interface Checkpoint {
  readonly channel: unknown;
  readonly watcher: unknown;
  readonly keeper: unknown;
  readonly paused: Micros;
}

export class EtcdClient {
  readonly #channel: Channel;
  readonly #watcher: Watcher;
  readonly #keeper: LeaseKeeper;
  /** Awake time minus monotonic time: the total pause duration, negated. */
  #paused: Micros = 0;

  /** Derives its own RNG from the state of `env.rng`, without advancing that one. */
  constructor(config: EtcdClientConfig, env: Env) {
    this.#channel = new Channel(config, env, rngFromState(saltedState(env.rng.state())));
    this.#watcher = new Watcher(this.#channel, env.out.emit);
    this.#keeper = new LeaseKeeper(this.#channel, env);
  }

  /** Monotonic time of the current input. */
  get now(): Micros {
    return this.#channel.now;
  }

  /** Starts a unary call; omitted fields are zero. It ends with an `answer` or `failed` outcome for the ticket. */
  call<M extends UnaryMethod>(method: M, body: Partial<RequestOf<M>>, options?: CallOptions): EtcdTicket {
    return this.#channel.call(method, create(UNARY[method].request as Descriptor<object>, body), options);
  }

  /** Opens a stream, which produces `message` outcomes and finally `ended`. */
  open(method: StreamMethod, options?: CallOptions): EtcdTicket {
    return this.#channel.open(method, options);
  }

  send(ticket: EtcdTicket, body: object): void {
    this.#channel.send(ticket, body);
  }

  halfClose(ticket: EtcdTicket): void {
    this.#channel.halfClose(ticket);
  }

  /** Cancels a call or stream, which ends with Canceled at the next input. */
  cancel(ticket: EtcdTicket): void {
    this.#channel.cancel(ticket);
  }

  /** Like `cancel`, but produces no outcome. */
  discard(ticket: EtcdTicket): void {
    this.#channel.discard(ticket);
  }

  /** Starts a watch and returns its ID. It produces `watch-events` outcomes and finally `watch-closed`. */
  watch(key: Bytes, options?: WatchOptions): number {
    return this.#watcher.watch(key, options);
  }

  cancelWatch(watch: number): void {
    this.#watcher.cancel(watch);
  }

  /** Like `cancelWatch`, but produces no outcome. */
  discardWatch(watch: number): void {
    this.#watcher.discard(watch);
  }

  requestProgress(): void {
    this.#watcher.requestProgress();
  }

  /** Produces `kept-alive` for each response until `keep-alive-ended`. Each call needs a matching `releaseLease`. */
  keepAlive(lease: LeaseId): void {
    this.#keeper.keep(lease);
  }

  releaseLease(lease: LeaseId): void {
    this.#keeper.release(lease);
  }

  /** Processes any input of the owning process and returns the resulting outcomes. */
  on(input: ProcessInput, stamp: Stamp): readonly ClientOutcome[] {
    this.#paused = stamp.awake - stamp.mono;
    this.#channel.on(input, stamp);
    this.#watcher.tick();
    this.#keeper.tick();
    return this.take();
  }

  /** Outcomes that need no further input, such as cancellations and immediate failures. */
  take(): readonly ClientOutcome[] {
    const others = this.#channel.take().filter((one) => !this.#watcher.take(one) && !this.#keeper.take(one));
    const watched = this.#watcher.outcomes();
    const kept = this.#keeper.outcomes();
    if (watched.length === 0 && kept.length === 0) return others;
    return [...others, ...watched, ...kept];
  }

  /** The awake time at which the client must be woken; null if it is waiting only for the network. */
  wakeAt(): Micros | null {
    return nearest(this.timers());
  }

  /** The client's timers and its owner's (`more`, in monotonic time), converted to awake time. */
  timers(more: readonly (Micros | null)[] = []): Micros[] {
    const all = [...this.#channel.timers(), this.#watcher.wakeAt(), ...this.#keeper.timers(), ...more];
    return running(all).map((mono) => mono + this.#paused);
  }

  /** Converts monotonic time to awake time, assuming no further pause. */
  awake(mono: Micros | null): Micros | null {
    return mono === null ? null : mono + this.#paused;
  }

  /** The owner must have taken all outcomes first, as it does at the end of each batch. */
  checkpoint(): unknown {
    const saved: Checkpoint = {
      channel: this.#channel.checkpoint(),
      watcher: this.#watcher.checkpoint(),
      keeper: this.#keeper.checkpoint(),
      paused: this.#paused,
    };
    return saved;
  }

  restore(checkpoint: unknown): void {
    const { channel, watcher, keeper, paused } = checkpoint as Checkpoint;
    this.#paused = paused;
    this.#channel.restore(channel);
    this.#watcher.restore(watcher);
    this.#keeper.restore(keeper);
  }
}

/** The earliest non-null time. */
export function earliest(times: readonly (Micros | null)[]): Micros | null {
  return times.reduce((least, at) => (at === null ? least : least === null ? at : Math.min(least, at)), null);
}

function saltedState(state: RngState): RngState {
  const [first = 1, ...rest] = state;
  return [(first ^ 0x9e3779b9) | 1, ...rest];
}
