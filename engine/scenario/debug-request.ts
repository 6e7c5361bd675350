/** The requests of the lock debugger. `client-stepping.ts` carries them out. */
import type { Micros } from "../base/units.ts";
import type { Command, CommandRefusal, ProcessId, Recorded } from "../sim/command.ts";
import type { LabSteps } from "./lab-steps.ts";
import type { RunPosition } from "./position.ts";

export type DebugRequest =
  /** Runs one line of a client. `withinLine` lists the moves that do not end a line (see `moveKey`). */
  | { readonly do: "step"; readonly client: ProcessId; readonly withinLine: readonly string[] }
  /** Releases the clients that stepping has held back, unless the run is replaying its record. */
  | { readonly do: "release" }
  /** Goes to the moment at which the clients may start, before any of them has run a step. */
  | { readonly do: "restart" }
  | { readonly do: "return"; readonly to: RunPosition };

export interface DebugResult {
  /** The position before the request. */
  readonly from: RunPosition;
  /**
   * - `blocked`: the client has begun its line, and waits for another client or a server.
   * - `stuck`: the client does not wake within `STEP_SPAN`, even if everyone runs. Time has not moved.
   * - `breakpoint`: another client reached a breakpoint first.
   */
  readonly outcome: "done" | "blocked" | "stuck" | "breakpoint";
}

/** How far a step looks ahead. It exceeds the lease durations that are used in production. */
export const STEP_SPAN: Micros = 300_000_000;

/** A copy of the simulation, for trying a step without recording it. */
interface Lookahead {
  readonly labSteps: LabSteps | null;
  replayOne(commands: readonly Recorded[], limit: RunPosition): boolean;
  tryCommand(command: Command): void;
}

/** The part of `Run` that the debugger uses. */
export interface DebugTarget {
  readonly spec: { readonly config: { readonly lab?: { readonly warmUp: Micros; readonly stepTime: Micros } } };
  readonly position: RunPosition;
  readonly head: RunPosition;
  readonly commands: readonly Recorded[];
  readonly labSteps: LabSteps | null;
  readonly breakpointHit: object | null;
  command(command: Command): CommandRefusal | null;
  advance(to: Micros, expired?: () => boolean): Promise<void>;
  lookahead(): Promise<Lookahead>;
  seek(at: Micros): void;
  returnTo(position: RunPosition): void;
  moveHere(): Promise<void>;
}

/** @param replan schedules the story's remaining faults again, which each command discards */
export type Debug = (run: DebugTarget, request: DebugRequest, replan: () => void) => Promise<DebugResult>;
