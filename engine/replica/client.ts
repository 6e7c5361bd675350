/**
 * A client that reads and writes the register. Requests take turns on its default channel. An `immediate` request uses
 * a separate channel for its member instead, so that a member that does not answer delays no other request.
 */
import { type Rng, rngFromState, type RngState } from "../base/rng.ts";
import type { Micros } from "../base/units.ts";
import type { ConnectionId, Env, ForwardedCommand, Process, ProcessInput, Stamp } from "../bus/process.ts";
import { nearest, running } from "../bus/timers.ts";
import { type ChannelHost, type ChannelState, ClientChannel, type ClientConfig, type Task } from "./client-channel.ts";
import type { ClientEvent } from "./client-events.ts";
import type { Response } from "./protocol.ts";
import type { RegisterRequest } from "./register.ts";

export type { ClientConfig } from "./client-channel.ts";
export type * from "./client-events.ts";

interface Checkpoint {
  readonly channels: readonly ChannelState[];
  readonly rng: RngState;
  readonly incarnation: number;
  readonly requests: number;
  readonly connections: number;
}

export class RegisterClient implements Process {
  readonly #host: ChannelHost;
  readonly #emit: ((event: ClientEvent) => void) | null;
  #rng: Rng;
  #incarnation = 0;
  #requests = 0;
  #connections = 0;
  #now: Micros = 0;
  #channels: ClientChannel[] = [];

  constructor(config: ClientConfig, { id, out, rng }: Env) {
    this.#emit = out.emit;
    this.#rng = rng;
    this.#host = {
      config,
      out,
      now: () => this.#now,
      rng: () => this.#rng,
      newConnectionId: () => {
        this.#connections += 1;
        return `${id}/${this.#incarnation}/${this.#connections}`;
      },
      onStep: (state) => this.#emitStep(state),
      onDeadlineChange: () => this.#requestWake(),
    };
  }

  step(input: ProcessInput, stamp: Stamp): void {
    this.#now = stamp.awake;
    switch (input.type) {
      case "boot":
        this.#incarnation = input.incarnation;
        return this.#emitStep(this.#channelFor(undefined).state);
      case "asked":
        return this.#onCommand(input.ask);
      case "connected":
        return this.#channelOf(input.connection)?.onConnected();
      case "received":
        return this.#channelOf(input.connection)?.onResponse(input.data as Response);
      case "closed":
        return this.#channelOf(input.connection)?.onConnectionLost();
      case "wake":
        for (const channel of this.#channels) channel.onWake();
        // The wake that follows a pause may come before any deadline. Runs without immediate requests do not ask
        // again, because that would change their hashes.
        if (this.#channels.length > 1) this.#requestWake();
        return;
      case "message":
      case "synced":
      case "accepted":
        return;
    }
  }

  flush(): void {}

  checkpoint(): Checkpoint {
    return {
      channels: this.#channels.map(({ state }) => ({ ...state, queue: [...state.queue] })),
      rng: this.#rng.state(),
      incarnation: this.#incarnation,
      requests: this.#requests,
      connections: this.#connections,
    };
  }

  restore(checkpoint: unknown): void {
    const saved = checkpoint as Checkpoint;
    this.#channels = saved.channels.map((state) => new ClientChannel(this.#host, state));
    this.#rng = rngFromState(saved.rng);
    this.#incarnation = saved.incarnation;
    this.#requests = saved.requests;
    this.#connections = saved.connections;
  }

  #onCommand(ask: ForwardedCommand): void {
    if (ask.type !== "write" && ask.type !== "read") return;
    this.#requests += 1;
    const request = this.#requests;
    const { member, immediate } = ask;
    const body: RegisterRequest =
      ask.type === "write" ? { type: "write", value: ask.value } : { type: "read", serializable: ask.serializable };
    const concurrent = immediate ?? (ask.type === "write" && ask.concurrent);
    const task: Task = { request, body, member, tried: 0, ...(concurrent && { concurrent }) };
    const channel = this.#channelFor(immediate ? member : undefined);
    const overlaps = this.#busyChannel() !== undefined && !channel.wouldDelay(task);
    const overlap = overlaps && { concurrent: true as const };
    if (body.type === "write") this.#emit?.({ type: "write-asked", request, value: body.value, member, ...overlap });
    else this.#emit?.({ type: "read-asked", request, serializable: body.serializable, member, ...overlap });
    channel.enqueue(task);
  }

  /** Creates the channel on its first use. */
  #channelFor(target: ChannelState["target"]): ClientChannel {
    const known = this.#channels.find(({ state }) => state.target === target);
    if (known !== undefined) return known;
    const channel = new ClientChannel(this.#host, {
      ...(target !== undefined && { target }),
      step: "idle",
      queue: [],
      connection: null,
      next: this.#rng.below(this.#host.config.members.length),
      deadline: null,
    });
    this.#channels.push(channel);
    return channel;
  }

  #channelOf(connection: ConnectionId): ClientChannel | undefined {
    return this.#channels.find(({ state }) => state.connection?.id === connection);
  }

  #busyChannel(): ClientChannel | undefined {
    return this.#channels.find(({ state }) => state.step !== "idle");
  }

  /** The client is idle only when all of its channels are. */
  #emitStep(changed: ChannelState): void {
    const { step, queue, connection } = changed.step === "idle" ? (this.#busyChannel()?.state ?? changed) : changed;
    const request = step === "idle" ? null : (queue[0]?.request ?? null);
    this.#emit?.({ type: "client-step", step, member: connection?.member ?? null, request });
  }

  #requestWake(): void {
    const deadlines = running(this.#channels.map(({ state }) => state.deadline));
    this.#host.out.wake(nearest(deadlines), deadlines);
  }
}
