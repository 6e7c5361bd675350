/** The parts of the live player that the lazily loaded code for links and stories may use. */
import type { Goal, Recorded, RunId, RunSpec, RunUpdate } from "../../../engine/index.ts";
import type { SharedView } from "../../shared/link/link-body.ts";
import type { LoadedStory } from "../store/run-state.ts";
import type { ActiveRun, EngineCall, EngineConnection } from "./connection.ts";
import type { LivePlayback } from "./controls.ts";

/** The first state of a newly opened run, and the run that it replaced. */
export interface OpenedRun {
  readonly key: RunId;
  readonly update: RunUpdate;
  readonly before: ActiveRun;
}

/** The page state that a link or story specifies. */
export interface RunMetadata extends SharedView {
  readonly loadedStory?: LoadedStory | undefined;
  readonly isEdited?: boolean | undefined;
}

export interface PlayerInternals extends LivePlayback {
  readonly connection: EngineConnection;
  /**
   * Opens a run under a new key. On success it replaces the current run, which the caller must close.
   * @param goal a link's position. The run then stays paused, and may not have reached it yet.
   */
  open(spec: RunSpec, commands: readonly Recorded[], goal: Goal, setting: RunMetadata): Promise<OpenedRun | Error>;
  start(spec: RunSpec, commands: readonly Recorded[], setting: RunMetadata): Promise<boolean>;
  /** Lets typed commands run, which wait while a link loads. */
  acceptTyped(): void;
  jump(call: EngineCall<RunUpdate>): Promise<void>;
  show(update: RunUpdate): void;
}
