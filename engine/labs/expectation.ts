/** The expected outcomes of a lock story. `engine/verify/lab-case.ts` parses these into properties. */
import type { ProcessId } from "../bus/command.ts";

export type Expectation =
  | OutcomeExpectation
  /** Once all faults have healed, no running client waits longer than `seconds` for the lock; or one does. */
  | { readonly type: "progress" | "no-progress"; readonly seconds: number };

/**
 * An assertion that is checked when a story ends. Times are in seconds, and ranges `[from, to]` are inclusive.
 *
 * A client "believes" while its program acts as the lock holder, and "holds" while the servers say that it is.
 */
export type OutcomeExpectation =
  /** The client starts to believe that it holds the lock, for the nth time (from 0). */
  | {
      readonly type: "believes";
      readonly client: ProcessId;
      readonly within: readonly [number, number];
      readonly nth?: number;
    }
  | { readonly type: "never-believes"; readonly client: ProcessId }
  | {
      readonly type: "stops";
      readonly client: ProcessId;
      readonly within: readonly [number, number];
      readonly nth?: number;
    }
  | { readonly type: "no-overlap" }
  | {
      readonly type: "overlap";
      readonly clients: readonly [ProcessId, ProcessId];
      readonly from: readonly [number, number];
      readonly to?: readonly [number, number];
      /** The cause of the overlap, as the key of a UI string. */
      readonly why?: string;
    }
  /** These two clients never overlapped, whatever the others did. */
  | { readonly type: "no-overlap-between"; readonly clients: readonly [ProcessId, ProcessId] }
  /** According to the servers, the client's hold ended in this range. */
  | { readonly type: "loses"; readonly client: ProcessId; readonly within: readonly [number, number] }
  | { readonly type: "notifications"; readonly count: number; readonly client?: ProcessId }
  | { readonly type: "lost-updates"; readonly count: number }
  | { readonly type: "refused"; readonly count: number; readonly client?: ProcessId }
  /** The resource's final value was written by this client. */
  | { readonly type: "last-writer"; readonly client: ProcessId }
  | { readonly type: "tokens-rise" }
  /** The client received its nth watch event (from 0) in this range. */
  | {
      readonly type: "woken";
      readonly client: ProcessId;
      readonly within: readonly [number, number];
      readonly nth?: number;
    }
  /** The client's final state. `within` bounds the time at which it first reached that state. */
  | {
      readonly type: "state";
      readonly client: ProcessId;
      readonly state: string;
      readonly within?: readonly [number, number];
    }
  /** The final value of the client's variable. `within` bounds the time at which it first took that value. */
  | {
      readonly type: "variable";
      readonly client: ProcessId;
      readonly name: string;
      readonly value: string | null;
      readonly within?: readonly [number, number];
    }
  /** The client's variable took this value in this range, whatever it was later. */
  | {
      readonly type: "variable-set";
      readonly client: ProcessId;
      readonly name: string;
      readonly value: string;
      readonly within: readonly [number, number];
    }
  /** The final values of this variable, summed over all clients. */
  | { readonly type: "variable-sum"; readonly name: string; readonly sum: number }
  /** The two clients end with the same value in this variable. */
  | { readonly type: "same-variable"; readonly clients: readonly [ProcessId, ProcessId]; readonly name: string }
  | { readonly type: "without-holder"; readonly within: readonly [number, number] }
  | { readonly type: "out-of-turn"; readonly count: number }
  /** The number of leases in the store at time `at`. */
  | { readonly type: "leases"; readonly at: number; readonly count: number }
  /** A new leader reset `count` leases to their TTL plus `by` seconds. */
  | { readonly type: "leases-extended"; readonly count: number; readonly by: number }
  /** The number of watch events of type `what` that programs received, up to `until` or the end. */
  | { readonly type: "watch-events"; readonly what: string; readonly count: number; readonly until?: number }
  /** A process other than `not` becomes leader in this range. */
  | { readonly type: "new-leader"; readonly not?: ProcessId; readonly within: readonly [number, number] }
  | { readonly type: "steps-down"; readonly process: ProcessId; readonly within: readonly [number, number] }
  /** The sequence of holders according to the servers. Null is a key that belongs to no client. */
  | { readonly type: "holders"; readonly clients: readonly (ProcessId | null)[] }
  /** The final holder according to the servers. Null is nobody, or a key that belongs to no client. */
  | { readonly type: "final-holder"; readonly client: ProcessId | null }
  | { readonly type: "same-token"; readonly clients: readonly [ProcessId, ProcessId] }
  /** The number of the client's writes that the resource accepted. */
  | { readonly type: "writes-accepted"; readonly client: ProcessId; readonly count: number }
  /** The client's nth write (from 0) reached the resource in this range. */
  | {
      readonly type: "writes";
      readonly client: ProcessId;
      readonly within: readonly [number, number];
      readonly nth?: number;
    };
