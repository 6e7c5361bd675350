/**
 * The trace events that every lock client emits, whatever its backing system: its current step, its variables and
 * whether it believes that it holds the lock. Checkers and the lock view read these, never a program's own state.
 */
import type { Micros } from "../base/units.ts";
import type { ProcessId } from "../bus/command.ts";

export type LabState =
  "not-started" | "acquiring" | "waiting" | "working" | "releasing" | "done" | "gave-up" | "failed";

/** What a thread is blocked on, or null if it is about to run. `held` means that a `hold-back` command stopped it. */
export type Waits = "answer" | "event" | "time" | "held" | null;

export type LabEvent =
  /** A thread has reached a step. `step` is null when the thread ends. */
  | {
      readonly type: "program-step";
      readonly thread: string;
      readonly step: string | null;
      readonly waits: Waits;
      /** For a user's program: the lines that it ran on the way. */
      readonly via?: readonly number[];
    }
  /** A displayed variable has changed. `value` is null when it is cleared. */
  | { readonly type: "program-knows"; readonly name: string; readonly value: string | null }
  | { readonly type: "program-state"; readonly state: LabState }
  /** Only a user's program has the last two. A refusal is the runtime's doing: a limit, or something that it lacks. */
  | { readonly type: "program-failed"; readonly error: string; readonly line?: number; readonly isRefusal?: boolean }
  /** The client's identity on the servers: its key, znode or token. */
  | { readonly type: "lock-identity"; readonly identity: string | null }
  /** The identity that the client watches, or `*` for all. */
  | { readonly type: "lock-watches"; readonly identity: string | null }
  | { readonly type: "lock-believes"; readonly holds: boolean; readonly token: string | null }
  /** The time until the client's own deadline for its lock, or null if it tracks none. */
  | { readonly type: "own-deadline"; readonly endsIn: Micros | null }
  /** A watch event has reached the program. `local` marks a connection event from the client library itself. */
  | { readonly type: "notified"; readonly what: string; readonly local: boolean }
  | { readonly type: "held-back"; readonly on: boolean };

/** The trace events of the shared resource. */
export type ResourceEvent =
  | {
      readonly type: "resource-wrote";
      readonly client: ProcessId;
      readonly value: string;
      readonly token: string | null;
    }
  | {
      readonly type: "resource-refused";
      readonly client: ProcessId;
      readonly value: string;
      readonly token: string;
      readonly greatest: string;
    }
  | {
      readonly type: "resource-read";
      readonly client: ProcessId;
      /** Null if fencing refused the read. */
      readonly value: string | null;
      readonly token: string | null;
      readonly greatest: string | null;
    }
  | { readonly type: "resource-fence"; readonly on: boolean; readonly reads?: true };

declare module "../bus/events.ts" {
  interface Events {
    lab: LabEvent | ResourceEvent;
  }
}
