import type { Command, Recorded, RunSpec, RunUpdate } from "../../../engine/index.ts";
import type { Speed } from "../../shared/speed.ts";
import type { LoadedStory } from "../store/run-state.ts";

export interface RecordedMoment {
  /** All commands of the run, also those that are still to come. */
  readonly commands: readonly Recorded[];
  /** What `Coordinator.open` answers for this moment. */
  readonly update: RunUpdate;
}

/** A run at one moment, recorded by the build so that a page can show it before its engine has loaded. */
export interface Opening extends RecordedMoment {
  readonly spec: RunSpec;
  readonly story?: string;
  readonly loadedStory?: LoadedStory;
  readonly speed: Speed;
  /** The clock stands still until the engine arrives, so the result of the likeliest first command is recorded too. */
  readonly answer?: RecordedMoment & { readonly command: Command };
}
