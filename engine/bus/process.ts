/**
 * The interface between the simulator and a simulated process: inputs in, effects out.
 *
 * A process never touches a real clock, random source, socket or disk. Each input carries a reading of the process's
 * clocks, and its RNG is part of its state. It requests effects through `Out`, and the simulator turns them into later
 * inputs. A run is therefore the same whether the process executes in this thread or in a worker.
 */
import type { Rng } from "../base/rng.ts";
import { type ByteSequence, isSpliced } from "../base/spliced-bytes.ts";
import type { Micros } from "../base/units.ts";
import type { Command, ProcessId, RaftSettings } from "./command.ts";
import type { AnyEvent, ConnectionId } from "./events.ts";
import type { Launch, LaunchFlags } from "./launch.ts";

/** The process's clocks at the time of an input. The object is reused, so do not keep it. */
export interface Stamp {
  /** Monotonic time since the machine started. Subject to drift. */
  mono: Micros;
  /** Wall-clock time. Subject to drift and jumps. */
  wall: Micros;
  /** Like `mono`, but excludes time spent paused, because the ticker of a stopped process drops its ticks. */
  awake: Micros;
}

export type { ConnectionId };

export interface DiskFile {
  readonly name: string;
  readonly bytes: Uint8Array;
}

export type ProcessInput =
  /** The first input of every incarnation, with the contents of the disk. */
  | {
      readonly type: "boot";
      readonly incarnation: number;
      readonly files: readonly DiskFile[];
      readonly settings: RaftSettings;
      /** The run's original cluster was replaced, so a member with an empty disk must not bootstrap into it. */
      readonly refounded?: true;
      /** The member must make itself the only one. */
      readonly isAlone?: true;
      readonly flags?: LaunchFlags;
    }
  | { readonly type: "message"; readonly from: ProcessId; readonly message: unknown }
  /** The time requested with `Out.wake` has come. */
  | { readonly type: "wake" }
  /** All that was written before `Out.sync(token)` is durable. */
  | { readonly type: "synced"; readonly token: number }
  /** A client has opened a connection to this process. */
  | { readonly type: "accepted"; readonly connection: ConnectionId; readonly from: ProcessId }
  /** The connection that this process asked for is open. */
  | { readonly type: "connected"; readonly connection: ConnectionId }
  | { readonly type: "received"; readonly connection: ConnectionId; readonly data: unknown }
  /** The peer closed the connection. `reset` is true if the peer died or was not running. */
  | { readonly type: "closed"; readonly connection: ConnectionId; readonly reset: boolean }
  /** A command addressed to this process. */
  | { readonly type: "asked"; readonly ask: ForwardedCommand };

/** Commands that the simulator forwards unchanged to the process that they name. */
export type ForwardedCommand = Extract<
  Command,
  {
    readonly type:
      | "write"
      | "read"
      | "console"
      | "outside"
      | "hold-back"
      | "step-client"
      | "fence"
      | "membership"
      | "transfer"
      | "time-out"
      | "stop"
      | "snapshot"
      | "expire-lease"
      | "compact"
      | "settings";
  }
>;

/** The effects that a process can request. They apply in call order. */
export interface Out {
  /** Sends a datagram, which may be lost, duplicated or reordered. */
  send(to: ProcessId, message: unknown): void;
  /**
   * Requests a `wake` input when the `awake` clock reaches this time. Replaces the previous request; null cancels.
   *
   * @param timers all of the process's deadlines, if it has several, so that the trace can attribute each to the event
   * that set it
   */
  wake(awake: Micros | null, timers?: readonly Micros[]): void;
  /**
   * Appends to a file, creating it if needed. Durable only after a later `sync`. The bytes are copied, except spliced
   * chunks, so the caller may reuse its buffer.
   */
  append(file: string, bytes: ByteSequence): void;
  truncate(file: string, length: number): void;
  remove(file: string): void;
  /** Starts an fsync of all files. A `synced` input with this token reports its completion. */
  sync(token: number): void;
  open(connection: ConnectionId, to: ProcessId): void;
  transmit(connection: ConnectionId, data: unknown): void;
  close(connection: ConnectionId): void;
  /** Sends a TCP keep-alive. The peer's kernel replies even if the process is paused; the reply is `connected`. */
  probe?(connection: ConnectionId): void;
  /** Starts a member's machine after this round. Optional, so that test doubles can omit it. */
  launch?(launch: Launch): void;
  /** Ends the process after this round. */
  exit?(): void;
  /**
   * Gives a message to the first of these clients that is not stopped, and starts it if it is absent. This stands for
   * the user's own hands, so it happens after this round and bypasses the network.
   * @param mode `each`: every client that exists and has not crashed gets the message
   */
  forward?(to: readonly ProcessId[], message: unknown, mode?: "each"): void;
  /** Emits a trace event. Null when there is no listener, so that `emit?.(…)` skips building the event. */
  readonly emit: ((event: AnyEvent) => void) | null;
}

/** A call to an `Out` method as plain data (name, then arguments), so that a worker can post it. */
export type ProcessEffect =
  | readonly ["send", ProcessId, unknown]
  | readonly ["wake", Micros | null, (readonly Micros[] | undefined)?]
  | readonly ["append", string, ByteSequence]
  | readonly ["truncate", string, number]
  | readonly ["remove", string]
  | readonly ["sync", number]
  | readonly ["open", ConnectionId, ProcessId]
  | readonly ["transmit", ConnectionId, unknown]
  | readonly ["close", ConnectionId]
  | readonly ["probe", ConnectionId]
  | readonly ["launch", Launch]
  | readonly ["exit"]
  | readonly ["forward", readonly ProcessId[], unknown, "each"?]
  | readonly ["emit", AnyEvent];

export interface Process {
  step(input: ProcessInput, stamp: Stamp): void;
  /** Called after the last input of a batch, for work such as group commit. */
  flush(stamp: Stamp): void;
  /** Returns the process's state as plain data that can be posted to a worker. Must be cheap. */
  checkpoint(): unknown;
  /** Called on a new process instead of the `boot` input. */
  restore(checkpoint: unknown): void;
}

/** Describes a process as plain data. */
export interface ProcessSpec {
  readonly id: ProcessId;
  readonly kind: "member" | "client";
  /** Whether it runs from the start. Otherwise it must be spawned. */
  readonly present: boolean;
  /** The program's name (see `program.ts`). Omitted by tests that build their own processes. */
  readonly program?: string;
  /** Program-specific configuration. */
  readonly config: unknown;
  /** What its disk holds when the run starts. */
  readonly files?: readonly DiskFile[];
  /** Set if it exits by itself after a `stop` command. */
  readonly stopsGracefully?: true;
  /** The older engine whose rules the process follows. Default: the current engine. */
  readonly engine?: number;
}

export interface Env {
  readonly id: ProcessId;
  /** The process's private RNG, whose state it must include in its checkpoint. */
  readonly rng: Rng;
  readonly out: Out;
  /** From the process's spec. Read it with `predates`. */
  readonly engine?: number;
  /** Set while a run is masked. It receives what the process takes for a password, which is no event of the trace. */
  readonly onPassword?: (password: string) => void;
}

export type ProcessFactory = (spec: ProcessSpec, env: Env) => Process;

/** An `Out` that records calls as `ProcessEffect`s. */
export class EffectList implements Out {
  effects: ProcessEffect[] = [];
  readonly emit = (event: AnyEvent): void => void this.effects.push(["emit", event]);

  take(): ProcessEffect[] {
    const taken = this.effects;
    this.effects = [];
    return taken;
  }

  send(to: ProcessId, message: unknown): void {
    this.effects.push(["send", to, message]);
  }
  wake(awake: Micros | null, timers?: readonly Micros[]): void {
    this.effects.push(["wake", awake, timers]);
  }
  append(file: string, bytes: ByteSequence): void {
    this.effects.push(["append", file, isSpliced(bytes) ? { ...bytes, inline: bytes.inline.slice() } : bytes.slice()]);
  }
  truncate(file: string, length: number): void {
    this.effects.push(["truncate", file, length]);
  }
  remove(file: string): void {
    this.effects.push(["remove", file]);
  }
  sync(token: number): void {
    this.effects.push(["sync", token]);
  }
  open(connection: ConnectionId, to: ProcessId): void {
    this.effects.push(["open", connection, to]);
  }
  transmit(connection: ConnectionId, data: unknown): void {
    this.effects.push(["transmit", connection, data]);
  }
  close(connection: ConnectionId): void {
    this.effects.push(["close", connection]);
  }
  probe(connection: ConnectionId): void {
    this.effects.push(["probe", connection]);
  }
  forward(to: readonly ProcessId[], message: unknown, mode?: "each"): void {
    this.effects.push(mode ? ["forward", to, message, mode] : ["forward", to, message]);
  }
  launch(launch: Launch): void {
    this.effects.push(["launch", launch]);
  }
  exit(): void {
    this.effects.push(["exit"]);
  }
}

/** Applies a recorded effect to `out`. */
export function applyEffect(effect: ProcessEffect, out: Out): void {
  switch (effect[0]) {
    case "send":
      return out.send(effect[1], effect[2]);
    case "wake":
      return out.wake(effect[1], effect[2]);
    case "append":
      return out.append(effect[1], effect[2]);
    case "truncate":
      return out.truncate(effect[1], effect[2]);
    case "remove":
      return out.remove(effect[1]);
    case "sync":
      return out.sync(effect[1]);
    case "open":
      return out.open(effect[1], effect[2]);
    case "transmit":
      return out.transmit(effect[1], effect[2]);
    case "close":
      return out.close(effect[1]);
    case "probe":
      return out.probe?.(effect[1]);
    case "forward":
      return out.forward?.(effect[1], effect[2], effect[3]);
    case "launch":
      return out.launch?.(effect[1]);
    case "exit":
      return out.exit?.();
    case "emit":
      return out.emit?.(effect[1]);
  }
}
