/** What links and stories, which are fetched when they are needed, may do with a player besides what the page may. */
import type { Goal, Moment, Recorded, RunSpec } from "../../../engine/index.ts";
import type { LoadedStory } from "../store/worlds.ts";
import type { LivePlayback } from "./controls.ts";
import type { Call, EngineConnection, Shown } from "./connection.ts";
import type { SharedView } from "../../shared/link/link-body.ts";

/** A run that was opened, and the one that it took the place of. */
export interface Opened {
  readonly moment: Moment;
  readonly before: Shown;
}

/** What a link or a story says of the page. */
export interface Setting extends SharedView {
  readonly loadedStory?: LoadedStory | undefined;
  readonly isEdited?: boolean | undefined;
}

export interface Host extends LivePlayback {
  readonly line: EngineConnection;
  /**
   * Opens a run under a new key, and on success lets it take the place of the one before, which is kept.
   *
   * @param goal the moment of a link, whose run does not play of itself; it may be still on its way there
   */
  open(spec: RunSpec, commands: readonly Recorded[], goal: Goal, setting: Setting): Promise<Opened | Error>;
  /** As `restart`, for a run that was asked for earlier. */
  start(spec: RunSpec, commands: readonly Recorded[], setting: Setting): Promise<boolean>;
  /** A move after which the wall clock counts from where the world then is. */
  jump(call: Call<Moment>): Promise<void>;
  show(moment: Moment): void;
}
