/**
 * What the world knows of the programs in it: inputs in, effects out.
 *
 * A process never sees a clock, a random source, a socket or a disk. Each input comes with a stamp of the process's own
 * clocks; its generator is part of its state; what it wants of the world it says through `Out`, and the world turns that
 * into later inputs, its own or others'. Whatever runs the process (this thread, a worker) cannot show in a run.
 */
import { type ByteSequence, isSpliced } from "../base/spliced-bytes.ts";
import type { Rng } from "../base/rng.ts";
import type { Micros } from "../base/units.ts";
import type { Command, ProcessId, Settings } from "./command.ts";
import type { AnyEvent, ConnectionId } from "./events.ts";
import type { Launch } from "./launch.ts";

/** The process's own clocks at an input. The object is used again: read it, do not keep it. */
export interface Stamp {
  /** Since the process's machine was started; drifts with its clock. */
  mono: Micros;
  /** What its calendar clock says; drifts and jumps. */
  wall: Micros;
  /** Like `mono`, but it stood still while the process was paused: a ticker of a stopped process drops its ticks. */
  awake: Micros;
}

export type { ConnectionId };

export interface DiskFile {
  readonly name: string;
  readonly bytes: Uint8Array;
}

export type Input =
  /** The first input of every incarnation: what its disk holds. */
  | {
      readonly type: "boot";
      readonly incarnation: number;
      readonly files: readonly DiskFile[];
      readonly settings: Settings;
      /** The cluster that the run began with is gone: an empty disk makes nobody a member of it. */
      readonly refounded?: true;
    }
  | { readonly type: "message"; readonly from: ProcessId; readonly message: unknown }
  /** The instant asked for with `Out.wake` has come. */
  | { readonly type: "wake" }
  /** All that was written before `Out.sync(token)` is durable. */
  | { readonly type: "synced"; readonly token: number }
  /** A client has opened a connection to this process. */
  | { readonly type: "accepted"; readonly connection: ConnectionId; readonly from: ProcessId }
  /** The connection that this process asked for is open. */
  | { readonly type: "connected"; readonly connection: ConnectionId }
  | { readonly type: "received"; readonly connection: ConnectionId; readonly data: unknown }
  /** Closed by the other end; `reset` when that end died, or never was there. */
  | { readonly type: "closed"; readonly connection: ConnectionId; readonly reset: boolean }
  /** A person's command that is for this process to carry out. */
  | { readonly type: "asked"; readonly ask: Ask };

/** The commands that are not for the world to carry out: the process that they name is asked, in the same words. */
export type Ask = Extract<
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
      | "snapshot"
      | "settings";
  }
>;

/** What a process may ask of the world. Calls take effect in the order in which they are made. */
export interface Out {
  /** A datagram: it may be lost, doubled or overtaken. */
  send(to: ProcessId, message: unknown): void;
  /**
   * Asks for a `wake` when its own awake time reaches `awake`; replaces what was asked before. Null: no wake.
   *
   * @param timers the ends of all its timers, if it has several: by them the trace knows which event set each
   */
  wake(awake: Micros | null, timers?: readonly Micros[]): void;
  /**
   * Adds bytes to a file, which is made if it was not there. Durable only after a `sync` that follows. The bytes are
   * copied, except spliced chunks: the caller may use them again.
   */
  append(file: string, bytes: ByteSequence): void;
  truncate(file: string, length: number): void;
  remove(file: string): void;
  /** One barrier for all files: answered by `synced` with this token. */
  sync(token: number): void;
  open(connection: ConnectionId, to: ProcessId): void;
  transmit(connection: ConnectionId, data: unknown): void;
  close(connection: ConnectionId): void;
  /** A keep-alive of TCP. The other end's kernel answers, also for a paused process; that comes as `connected`. */
  probe?(connection: ConnectionId): void;
  /** Starts a member's machine when this round has ended. A world can; what stands in for one need not. */
  launch?(launch: Launch): void;
  /** Null when nobody listens: then events are not even built. */
  readonly emit: ((event: AnyEvent) => void) | null;
}

/** One call of an `Out` method as plain data, in the order of the method's parameters: how a worker's effects travel. */
export type Effect =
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
  | readonly ["emit", AnyEvent];

export interface Process {
  step(input: Input, stamp: Stamp): void;
  /** The batch of one instant has ended: time for what is better done once (group commit). */
  flush(stamp: Stamp): void;
  /** Plain data that can be posted to a worker; cheap. */
  checkpoint(): unknown;
  /** Only on a new process, in place of its boot. */
  restore(checkpoint: unknown): void;
}

/** How to make a process, as plain data. */
export interface ProcessSpec {
  readonly id: ProcessId;
  readonly kind: "member" | "client";
  /** Whether it is there from the start; else it has to be spawned. */
  readonly present: boolean;
  /** What it runs (`program.ts`). Left out by a test bench that builds its processes itself. */
  readonly program?: string;
  /** The program's own. */
  readonly config: unknown;
  /** The older engine whose rules the process follows. Default: the current engine. */
  readonly engine?: number;
}

export interface Env {
  readonly id: ProcessId;
  /** The process's own; its state is part of the process's checkpoint. */
  readonly rng: Rng;
  readonly out: Out;
  /** From the process's spec. Read it with `predates`. */
  readonly engine?: number;
}

/**
 * Whether the run was recorded before engine `version`. Stored runs must replay exactly, so every change to a process's
 * behaviour, messages or trace events keeps the old rule behind this test.
 */
export function predates(version: number, { engine = version }: Pick<Env, "engine">): boolean {
  return engine < version;
}

export type Build = (spec: ProcessSpec, env: Env) => Process;

/** An `Out` that writes down what it is told. */
export class EffectList implements Out {
  effects: Effect[] = [];
  readonly emit = (event: AnyEvent): void => void this.effects.push(["emit", event]);

  take(): Effect[] {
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
  launch(launch: Launch): void {
    this.effects.push(["launch", launch]);
  }
}

/** Does to `out` what was written down. */
export function carryOut(effect: Effect, out: Out): void {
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
    case "launch":
      return out.launch?.(effect[1]);
    case "emit":
      return out.emit?.(effect[1]);
  }
}
