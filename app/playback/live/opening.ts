import type { Recorded, RunSpec, RunUpdate } from "../../../engine/index.ts";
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
}
