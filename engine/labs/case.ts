/**
 * The format of a lock story: a lab, timed steps, and expected results. It is plain data, so that the page, the tests
 * and links can all run it. Its UI strings are under `labstory.<id>`. Times are simulated seconds from its start.
 */
import type { Micros } from "../base/units.ts";
import type { Command, ProcessId } from "../bus/command.ts";
import type { LabConfig } from "./config.ts";
import type { Expectation } from "./expectation.ts";

/** Selects a client's request, or the response to it. */
export interface MessageMatch {
  /** The client that sends the request. */
  readonly from: ProcessId;
  /** Part of the request's name in its system (`System.callIn`). */
  readonly request: string;
  /** Selects the response. */
  readonly answer?: boolean;
}

/** The trigger of a step: a time, or a client reaching a program step. */
export type When =
  | { readonly at: number }
  /** The client's thread is about to run this step, for the first time from `from` on. */
  | { readonly step: string; readonly client: ProcessId; readonly from: number };

export type StoryAction =
  | { readonly do: "command"; readonly command: Command }
  /** Applies to the server that is leader at that time. */
  | { readonly do: "to-leader"; readonly type: "crash" | "pause" | "resume" }
  | { readonly do: "leader-clock"; readonly driftPpm: number; readonly jumpUs: Micros }
  /** Drops the next matching message, or delays it until a given time. */
  | { readonly do: "drop"; readonly message: MessageMatch }
  | { readonly do: "delay"; readonly message: MessageMatch; readonly until: number };

export interface StoryStep {
  readonly when: When;
  readonly action: StoryAction;
}

export interface LabCase {
  readonly id: string;
  readonly lab: LabConfig;
  readonly seed: number;
  readonly steps: readonly StoryStep[];
  /** The sandbox skips to this time when it opens the case. */
  readonly opensAt?: number;
  /** A lab whose clients come back `again` is checked up to this time, and plays on. */
  readonly endsAt: number;
  readonly expect: readonly Expectation[];
}
