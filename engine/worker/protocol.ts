/**
 * What the page may ask of the coordinator worker, through Comlink. Once a frame: `advance`, and a `Delta` comes back.
 * Several worlds can be open at once; each call names its own.
 */
import type { Both } from "../base/both.ts";
import type { Micros } from "../base/units.ts";
import type { SkippedFault } from "../verify/injector.ts";
import type { RunSpec } from "../scenario/config.ts";
import type { Branches } from "../scenario/branches.ts";
import type { Highlight } from "../scenario/highlights.ts";
import type { BreakpointHit } from "../scenario/lab-steps.ts";
import type { Marked } from "../scenario/marks.ts";
import type { Retold, Tale } from "../scenario/retell.ts";
import type { StepKind } from "../scenario/live.ts";
import type { RecordedStory } from "../scenario/stories/story.ts";
import type { Command, Recorded, Refusal } from "../sim/command.ts";
import type { Replay, RecordedAction } from "../story/replay.ts";
import type { Excerpt } from "../story/excerpt.ts";
import type { Fork } from "../story/fork.ts";
import type { Plot } from "../story/story.ts";
import type { DiskView } from "../trace/disk-view.ts";
import type { Delta, Note } from "../trace/view.ts";

export type { BreakpointHit, StepKind };

export type WorldId = string;

/** Where the members run: each in a worker of its own, or all in the coordinator's thread. */
export type Placement = "workers" | "inline";

/** Everything that a run is, and where in it one stands. */
export interface Recording extends Branches {
  readonly spec: RunSpec;
  /** Those behind the moment too: they are its future. */
  readonly commands: readonly Recorded[];
  /** The moment that is shown. */
  readonly at: Micros;
  readonly n: number;
  /** Sixteen hexadecimal digits over every trace event up to this moment. */
  readonly hash: string;
}

/** The moment that a link names: after `n` events, with the clock at `at`. */
export interface Goal {
  readonly n: number;
  readonly at: Micros;
}

/** How a call left the world. */
export interface Moment {
  readonly delta: Delta;
  readonly hash: string;
  /** The furthest moment that was reached: where "now" is when the past is shown. */
  readonly headAt: Micros;
  readonly headN: number;
  /** Set while the run continues beyond the end of a full record. */
  readonly recordEndsAt?: Micros | undefined;
  /** The picture there, when the page cannot have seen it: that of another future. */
  readonly furthest?: Delta;
  readonly placement: Placement;
  /** False once it is known that workers cannot be had here. */
  readonly workers: boolean;
  /** How many futures were left for others. */
  readonly branches: number;
  /** The breakpoint at which time stopped in this call; null when it did not. */
  readonly brokeAt: BreakpointHit | null;
  /** The moment of the link that the run is on its way to; null when it is there, or was moved elsewhere meanwhile. */
  readonly goal: Goal | null;
}

export interface Dispatched {
  /** Why the command was not carried out; null when it was. */
  readonly refused: Refusal | null;
  /** Deeds of the story that will make no sense after it. */
  readonly leftOut?: readonly SkippedFault[];
  readonly moment: Moment;
}

export interface Stepped {
  /** False when what was stepped to does not happen within a virtual minute: then nothing has moved. */
  readonly found: boolean;
  readonly moment: Moment;
}

/** Only the program that knows every system has these. */
export interface Importer {
  /** A record with what finds its messages again in another engine. */
  markMessages(spec: RunSpec, commands: readonly Recorded[]): Promise<readonly Marked[]>;
  /** The future that is shown, with masks for the values and passwords that real programs sent. */
  mask(run: Recording): Promise<Recording>;
  /** Commands by time and meaning, as a record that can be opened; null when it takes too many events. */
  retell(tale: Tale): Promise<Retold | null>;
  /** A story from its start to its end, with what the reader did to it. */
  recordReplay(plot: Plot, own: readonly RecordedAction[]): Promise<Replay>;
  /** One moment of that, by the story's clock, as a link holds it. */
  momentOf(plot: Plot, own: readonly RecordedAction[], at: Micros): Promise<Recording>;
  replayOf(run: RecordedStory, excerpt: Excerpt): Promise<Replay>;
  /** Two futures compared up to `until`, on a clock that shows 0 at `origin`. */
  forkOf(runs: Both<RecordedStory>, origin: Micros, until: Micros): Promise<Fork>;
}

export interface Coordinator extends Partial<Importer> {
  /**
   * Starts a world, or one that a link describes, and answers with a keyframe: of the link's moment, or of where the
   * replay has come to after about `budgetMs` of wall time.
   */
  open(
    world: WorldId,
    spec: RunSpec,
    commands: readonly Recorded[],
    goal: Goal | null,
    budgetMs?: number,
  ): Promise<Moment>;
  /** Runs that are opened from here on keep their members in this thread: a frame has little memory to spend. */
  forgoThreads?(): Promise<void>;
  /** Goes on to the moment of the world's link, and gives back likewise. Any other call that moves the run ends that. */
  replay(world: WorldId, budgetMs: number): Promise<Moment>;
  /** Runs until virtual time `to`, but gives back after about `budgetMs` of wall time, wherever it is then. */
  advance(world: WorldId, to: Micros, budgetMs: number): Promise<Moment>;
  /**
   * Carries out a command at the present moment. In the past it starts a new future; the old one stays as a branch.
   *
   * @param plot of the story that is told: its remaining deeds stay due
   */
  dispatch(world: WorldId, command: Command, plot?: Plot): Promise<Dispatched>;
  /** What next deserves slow motion, up to `until`, if `last` was shown before. Nothing moves. */
  foresee(world: WorldId, until: Micros, last: Note | null): Promise<Highlight | null>;
  step(world: WorldId, kind: StepKind): Promise<Stepped>;
  /** Steps of lab programs, by label, at which time stops from now on. */
  setBreakpoints(world: WorldId, labels: readonly string[]): Promise<void>;
  /** The last moment before this one at which `kind` happened; derived again from a checkpoint. */
  stepBack(world: WorldId, kind: StepKind): Promise<Moment>;
  /** Shows any moment of the run, forwards as far as `headAt`. */
  seek(world: WorldId, at: Micros): Promise<Moment>;
  /** Moves the members between workers and the coordinator's own thread. The hash does not change. */
  place(world: WorldId, placement: Placement): Promise<Moment>;
  /** Names, adds or deletes futures. Nothing moves. */
  setBranches(world: WorldId, futures: Branches): Promise<Moment>;
  /** Goes to where this branch was left, with its future ahead; the present future becomes the branch. */
  switchBranch(world: WorldId, branch: number): Promise<Moment>;
  /** Beyond the end of a full record, its moment is that end. */
  recording(world: WorldId): Promise<Recording>;
  /** What lies on the members' disks now: read when it is asked for, so ask a few times a second at most. */
  disks(world: WorldId): Promise<readonly DiskView[]>;
  /** The commands with which a run tells this plot by itself. */
  perform(plot: Plot): Promise<readonly Recorded[]>;
  close(world: WorldId): Promise<void>;
}
