/**
 * The interface between a run and the features built on it: sharing, export, "Why?", branches, embeds, talks and
 * keyboard shortcuts. `replay/` implements it with a precomputed replay, and `live/` with a running simulation.
 * Times are simulated microseconds since the run began. A page's clock shows them minus `PlaybackPosition.origin`.
 */
import type { TimedAnnotation } from "../../engine/api/annotate.ts";
import type {
  Branches,
  Command,
  CommandRefusal,
  Coordinator,
  Micros,
  ProcessId,
  RunRecording,
  StepKind,
} from "../../engine/index.ts";
import type { Chapter, Localized, Replay, ScriptedStory, StoryScript, TimeSpan } from "../../engine/api/replay.ts";
import type { SharedView } from "../shared/link/link-body.ts";
import type { Speed } from "../shared/speed.ts";
import type { Branching } from "./branching.ts";
import type { Engine } from "./engine/engine.ts";

export type FaultTiming = NonNullable<Parameters<Coordinator["dispatch"]>[3]>;

export interface Playback extends Branching {
  position(): PlaybackPosition;
  /** @param at no later than the current position, which is the default */
  view(at?: Micros): RunView;
  /** The times at which the view may change, in order. */
  changeTimes(): readonly Micros[];
  /** What is most worth asking "why?" about at the current position. */
  topic(): Topic | null;
  info(): RunInfo;
  /**
   * The worker that simulates this run, if there is one. The browser has already optimised its code, so it replays the
   * run faster than a new worker. Calls must not occupy it for longer than a frame.
   */
  ownEngine?(): Engine | null;
  subscribe(listener: () => void): () => void;
  play(): void;
  pause(): void;
  toggle(): void;
  setSpeed(speed: Speed): void;
  /** A time after `PlaybackPosition.end` goes to the end. */
  seek(at: Micros): Promise<void>;
  /** Pauses, and goes to the next event of that kind. */
  step(kind: StepKind): Promise<void>;
  stepBack(kind: StepKind): Promise<void>;
  /**
   * Runs a command at the current position.
   * @param timing schedules a fault's repair and repetitions. Only a live run supports it.
   * @returns null, or why it was refused. A refusal changes nothing.
   */
  dispatch(command: Command, timing?: FaultTiming): Promise<CommandRefusal | null>;
  /** Everything that is needed to reproduce the run up to the current position. Null until a run has opened. */
  recording(): Promise<RunRecording | null>;
  /** Runs a computation on the engine. If it fails, the run is not affected. */
  compute<Result>(task: (engine: Required<Coordinator>) => Promise<Result>): Promise<Result>;
  /** Tells the user that a feature could not be loaded or run. */
  reportError(error: unknown): void;
}

export type Compute = Playback["compute"];

export interface PlaybackPosition {
  readonly at: Micros;
  /** How far the run has been simulated. */
  readonly end: Micros;
  /** Where the story starts, after the cluster's warm-up. */
  readonly origin: Micros;
  readonly playing: boolean;
  /** The story has played to its end, or stopped at a violation. Always false for a run without a story. */
  readonly isOver: boolean;
  /** The number of events so far. A replay does not count them. */
  readonly event: number | null;
}

/** The state of a run at one time, in the same form for both kinds of playback. */
export interface RunView {
  /** Servers that hold no elections have a primary, which has no term. */
  readonly leader: { readonly id: ProcessId | null; readonly term: number | null };
  readonly clients: readonly ProcessId[];
  /** The actual holder, and the clients that think they hold the lock. */
  readonly lock: { readonly holds: ProcessId | null; readonly believes: readonly ProcessId[] } | null;
  readonly committed: { readonly index: number; readonly value: string | null } | null;
  readonly violation: string | null;
}

export type Topic =
  | { readonly kind: "lost-write" | "refused-write" | "violation" | "refused-vote" | "no-leader" | "expiry" }
  | { readonly kind: "leader" | "holder" | "elected"; readonly process: ProcessId };

export interface RunInfo {
  /** What a link stores about the page, including the story's id. */
  readonly view: SharedView;
  /** The title of a story with scenes. Other stories have theirs in the dictionaries. */
  readonly title: Localized | undefined;
  /** The run differs from the story as written, so the story's title may be false of it. */
  readonly isEdited: boolean;
  /** A value whose identity changes when another run opens or the user changes this one. */
  readonly revision: unknown;
  /** The number of stored branches, and the index of the branch that is being compared with the run. */
  readonly branches: number;
  readonly compared: number | undefined;
  /** The part of the run that can be exported, counted from the origin. */
  readonly span: TimeSpan;
  /** For the whole stack, which may have run for hours: the part of `span` that is worth exporting. */
  readonly proposed?: TimeSpan | undefined;
  readonly narration?: Narration;
  /** The story as it was written, if one with scenes is being played. */
  readonly bundle?: StoryBundle;
  /** `connected`: real clients are using the run, so it must not be paused. `recorded`: it holds their data. */
  readonly externalClients?: "connected" | "recorded" | undefined;
  /** The user's program, if the clients run one. Links and files contain it. */
  readonly source?: string | undefined;
  /** Set if the run has continued beyond the end of a full record. Nothing after this time can be replayed. */
  readonly recordEndsAt?: Micros | undefined;
  /** The page that opens links to this run. Default: the site's first page. */
  readonly linkBase?: string;
}

/** A story with the replay of its run, so that it plays before an engine has loaded. It is plain JSON. */
export interface StoryBundle {
  readonly story: ScriptedStory;
  readonly replay: Replay;
  /** For a user's own story: what a link to it must carry besides the run. */
  readonly own?: { readonly story: TimedAnnotation; readonly branches: Branches };
  /**
   * A user's story that its author publishes, in a standalone file or through `src`, or has written in this browser.
   * It gets a credit instead of the labels on its title, captions and code. The loader decides this, so no link or run
   * file can claim it.
   */
  readonly isSelfHosted?: boolean;
  /** Set for a case. It is recorded like an author's story, but its words are Lockstep's. */
  readonly caseId?: string;
  /** Another release recorded the run, and it may end differently here. */
  readonly isApproximate?: boolean;
}

export interface Narration {
  readonly script: StoryScript;
  readonly replay: Replay;
  readonly chapter: Chapter;
  /** The index in the script of the scene on screen. */
  readonly scene: number;
}

/** Does nothing while there is no leader or primary. */
export function crashLeader(playback: Playback): void {
  const process = playback.view().leader.id;
  if (process !== null) void playback.dispatch({ type: "crash", process });
}

/** Pauses the run for the Share or Embed dialog. Real clients would notice that, so their run goes on. */
export function holdMoment(playback: Playback): void {
  if (playback.position().playing && playback.info().externalClients !== "connected") playback.pause();
}
