/**
 * A lock story: a lab, what is done to it and when, and what must come of it. Plain data: it is told in the page, in the
 * tests and from a link. Its words are under `labstory.<id>`.
 *
 * Instants are virtual seconds of the story.
 */
import type { Micros } from "../base/units.ts";
import type { Command, ProcessId } from "../sim/command.ts";
import type { LabConfig } from "./config.ts";
import type { Expectation } from "./expectation.ts";

/** Selects a client's request, or the response to it. */
export interface MessageMatch {
  /** The client that sends the request. */
  readonly from: ProcessId;
  /** Part of the request's name in its system (`System.callIn`). */
  readonly words: string;
  /** Selects the response. */
  readonly answer?: boolean;
}

/** When something is done: at an instant, or when something has come to pass. */
export type When =
  | { readonly at: number }
  /** The client's thread is about to run this step, for the first time from `from` on. */
  | { readonly step: string; readonly client: ProcessId; readonly from: number };

export type StoryAction =
  | { readonly do: "command"; readonly command: Command }
  /** To whoever leads then. */
  | { readonly do: "to-leader"; readonly type: "crash" | "pause" | "resume" }
  | { readonly do: "leader-clock"; readonly driftPpm: number; readonly jumpUs: Micros }
  /** The next message of a client in these words, or the next answer to one, is lost, or kept until an instant. */
  | { readonly do: "lose"; readonly message: MessageMatch }
  | { readonly do: "keep"; readonly message: MessageMatch; readonly until: number };

export interface StoryStep {
  readonly when: When;
  readonly deed: StoryAction;
}

export interface LabStory {
  readonly id: string;
  readonly lab: LabConfig;
  readonly seed: number;
  readonly steps: readonly StoryStep[];
  readonly endsAt: number;
  readonly expect: readonly Expectation[];
}
