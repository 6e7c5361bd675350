import type { Command, Recorded, RunRecording, RunSpec, RunUpdate } from "../../../engine/index.ts";
import type { Speed } from "../../shared/speed.ts";
import type { LoadedStory } from "../store/run-state.ts";

/** A run at one moment, recorded by the build so that a page can show it before its engine has loaded. */
export interface Opening {
  readonly spec: RunSpec;
  readonly story?: string;
  readonly loadedStory?: LoadedStory;
  readonly commands: readonly Recorded[];
  /** What `Coordinator.open` answers for this moment. */
  readonly update: RunUpdate;
  readonly speed: Speed;
  /** The clock stands still until the engine arrives, so the result of the likeliest first command is recorded too. */
  readonly answer?: RecordedAnswer;
}

export interface RecordedAnswer {
  readonly command: Command;
  /** The run with that command. The page saves it, so that a reload keeps what the page has shown. */
  readonly recording: RunRecording;
  readonly update: RunUpdate;
}
