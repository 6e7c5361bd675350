/** The requests of the lock debugger. `client-stepping.ts` carries them out. */
import type { Micros } from "../base/units.ts";
import type { Command, CommandRefusal, ProcessId, Recorded } from "../bus/command.ts";
import type { LabSteps } from "./lab-steps.ts";
import type { RunPosition } from "./position.ts";
import type { LabConfig } from "../labs/config.ts";

export type LocalSteps = Readonly<Record<ProcessId, readonly string[]>>;

export type DebugRequest =
  /** Runs one line of a client. `withinLine` lists the moves that do not end a line (see `moveKey`). */
  | { readonly do: "step"; readonly client: ProcessId; readonly withinLine: readonly string[] }
  /**
   * Runs a client to the end of its next request or wait, and on to just before the one after that. `local` lists the
   * labels of the steps in between. With `rewinds`, the run then returns to where it was, so that the page can `replay` it.
   */
  | { readonly do: "step-request"; readonly client: ProcessId; readonly local: LocalSteps; readonly rewinds: boolean }
  /** Goes back to before the last `step-request`. It reads the command log, so it works in a run from a link too. */
  | { readonly do: "undo-request"; readonly local: LocalSteps }
  /** Moves forward through a step that was rewound. Unlike playing, it releases nobody and passes breakpoints. */
  | { readonly do: "replay"; readonly to: Micros }
  /** Releases the clients that stepping has held back, unless the run is replaying its record. */
  | { readonly do: "release" }
  /** Goes to the moment at which the clients may start, before any of them has run a step. */
  | { readonly do: "restart" }
  | { readonly do: "return"; readonly to: RunPosition };

export interface DebugResult {
  /** The position before the request. */
  readonly from: RunPosition;
  /** Where a step that was rewound had ended. */
  readonly to?: RunPosition;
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
  readonly spec: { readonly config: { readonly lab?: LabConfig } };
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
