/** What the page may do with a world. */
import type {
  Command,
  Coordinator,
  DiskView,
  Branches,
  Micros,
  Recorded,
  Recording,
  Refusal,
  RunSpec,
  StepKind,
  WorldId,
} from "../../../engine/index.ts";
import type { Mirror } from "../store/mirror.ts";
import type { LinkProblem, Problem } from "../../shared/problem.ts";
import type { Speed } from "../../shared/speed.ts";
import type { Outcome } from "../../shared/link/link.ts";

/** Draws one frame: facts, and the virtual instant to draw them at. */
export type FrameListener = (view: Mirror, nowUs: Micros) => void;

export interface LivePlayback {
  /** The page has this tab open: it is shared along with the run. */
  tabOpened(tab: string): void;
  readonly world: WorldId;
  /** Real programs are connected, and would suffer if the run stood still. */
  readonly hasPrograms?: boolean;
  /** How often a run, a story or a link was asked for: what still prepares one sees whether another was, meanwhile. */
  readonly runsAsked: number;
  /** Starts a run; the one before it goes on until the new one stands. Tells whether it does. */
  restart(spec: RunSpec, commands?: readonly Recorded[]): Promise<boolean>;
  /** Starts and plays a story, or one of its other futures. Its deeds stay due, whatever the reader does. */
  openStory(id: string, future?: string): Promise<boolean>;
  /** The members run in one thread from now on, until another speed moves them. */
  placeInline(): Promise<void>;
  play(): void;
  pause(): void;
  toggle(): void;
  setSpeed(speed: Speed): void;
  /** Pauses and runs to the next event, message or change of role. */
  step(kind: StepKind): Promise<void>;
  /** Steps of lab programs, by label, at which time stops. */
  setBreakpoints(labels: readonly string[]): Promise<void>;
  /** Pauses and shows the moment of the last one before. */
  stepBack(kind: StepKind): Promise<void>;
  /** Shows a moment of the run. Only the latest of several waiting calls is carried out: made for dragging. */
  seek(at: Micros): Promise<void>;
  /** Null when it was carried out. A refusal is also put into the store, where the page shows it. */
  dispatch(command: Command): Promise<Refusal | null>;
  dismissRefusal(): void;
  dismissProblem(problem: Problem): void;
  report(problem: Problem): void;
  /** The whole run, with its other futures; null when there is none. */
  recording(): Promise<Recording | null>;
  /** Names, adds or deletes futures. */
  setBranches(futures: Branches): Promise<void>;
  /** Shows another future beside this one, or none. */
  compare(branch: number | undefined): void;
  /** Makes one, and compares it: without what was done at an instant, or the story's future of that name. */
  whatIf(change: Micros | string): Promise<void>;
  /** Of an engine that knows every system. What goes wrong is given back, and harms no run. */
  callEngine<Answer>(ask: (engine: Required<Coordinator>) => Promise<Answer>): Promise<Answer | Error>;
  /** What lies on each member's disk at the moment shown; those without a file, and the register's, are left out. */
  disks(): Promise<readonly DiskView[]>;
  /** Goes to where this future was left, paused, with all of it ahead. */
  switchBranch(branch: number): Promise<void>;
  /** The address that replays this run up to the moment shown. */
  share(): Promise<Outcome<string>>;
  /**
   * Opens what a link describes, and at its moment waits or plays. `link`: an address, a fragment or a run file. When
   * it cannot be opened, the problem is in the store too, and the running world is untouched.
   */
  loadLink(link: string | Blob, plays?: boolean): Promise<LinkProblem | null>;
  /** Calls back on each animation frame for which something changed, and once soon after being added. */
  onFrame(listener: FrameListener): () => void;
  /** Asks for one more frame though no fact changed: a size, a theme, a language did. */
  invalidate(): void;
  close(): Promise<void>;
}
