/** What a lock story expects. `engine/verify/lab-story.ts` parses these into properties. */
import type { ProcessId } from "../sim/command.ts";

export type Expectation =
  | OutcomeExpectation
  /** Once all faults have healed, no running client waits longer than `seconds` for the lock; or one does. */
  | { readonly says: "progress" | "no-progress"; readonly seconds: number };

/** A statement over the end of a story. Instants are seconds, `[from, to]` both included. */
export type OutcomeExpectation =
  /** The nth time (from 0) that it begins to believe. */
  | {
      readonly says: "believes";
      readonly client: ProcessId;
      readonly within: readonly [number, number];
      readonly nth?: number;
    }
  | { readonly says: "never-believes"; readonly client: ProcessId }
  | {
      readonly says: "stops";
      readonly client: ProcessId;
      readonly within: readonly [number, number];
      readonly nth?: number;
    }
  | { readonly says: "no-overlap" }
  | {
      readonly says: "overlap";
      readonly clients: readonly [ProcessId, ProcessId];
      readonly from: readonly [number, number];
      readonly to?: readonly [number, number];
      /** Why one of them was wrong: a sentence of the page has that name. */
      readonly why?: string;
    }
  /** The two never believed at once, whoever else did. */
  | { readonly says: "apart"; readonly clients: readonly [ProcessId, ProcessId] }
  /** Really held by it until then. */
  | { readonly says: "loses"; readonly client: ProcessId; readonly within: readonly [number, number] }
  | { readonly says: "notifications"; readonly count: number; readonly client?: ProcessId }
  | { readonly says: "lost-updates"; readonly count: number }
  | { readonly says: "refused"; readonly count: number; readonly client?: ProcessId }
  | { readonly says: "value-of"; readonly client: ProcessId }
  | { readonly says: "tokens-rise" }
  /** The nth event of a watch that came to it (from 0). */
  | {
      readonly says: "woken";
      readonly client: ProcessId;
      readonly within: readonly [number, number];
      readonly nth?: number;
    }
  /** At the end; `within`: since when, for the first time. */
  | {
      readonly says: "state";
      readonly client: ProcessId;
      readonly state: string;
      readonly within?: readonly [number, number];
    }
  | {
      readonly says: "knows";
      readonly client: ProcessId;
      readonly name: string;
      readonly value: string | null;
      readonly within?: readonly [number, number];
    }
  /** It came to know that, whatever it knew later. */
  | {
      readonly says: "learned";
      readonly client: ProcessId;
      readonly name: string;
      readonly value: string;
      readonly within: readonly [number, number];
    }
  /** What all clients know under that name at the end, as numbers, comes to that. */
  | { readonly says: "known-in-all"; readonly name: string; readonly sum: number }
  /** The two know the same under that name at the end. */
  | { readonly says: "know-the-same"; readonly clients: readonly [ProcessId, ProcessId]; readonly name: string }
  | { readonly says: "without-holder"; readonly within: readonly [number, number] }
  | { readonly says: "out-of-turn"; readonly count: number }
  /** Leases of the store, at an instant. */
  | { readonly says: "leases"; readonly at: number; readonly count: number }
  /** A leader that took over gave so many leases their TTL anew, and this much more. */
  | { readonly says: "leases-extended"; readonly count: number; readonly by: number }
  /** Events of watches of this type that came to programs, until an instant or the end. */
  | { readonly says: "told"; readonly what: string; readonly count: number; readonly until?: number }
  /** A process other than `not` begins to lead, or this one ceases to. */
  | { readonly says: "new-leader"; readonly not?: ProcessId; readonly within: readonly [number, number] }
  | { readonly says: "steps-down"; readonly process: ProcessId; readonly within: readonly [number, number] }
  /** Who really held it, one after the other; null: a key of nobody's. */
  | { readonly says: "holders"; readonly clients: readonly (ProcessId | null)[] }
  /** At the end it really holds; null: a key of nobody's, or nobody. */
  | { readonly says: "really-holds"; readonly client: ProcessId | null }
  | { readonly says: "same-token"; readonly clients: readonly [ProcessId, ProcessId] }
  /** Writes of it that the resource took. */
  | { readonly says: "writes-taken"; readonly client: ProcessId; readonly count: number }
  /** Its nth write (from 0) came to the resource. */
  | {
      readonly says: "writes";
      readonly client: ProcessId;
      readonly within: readonly [number, number];
      readonly nth?: number;
    };
