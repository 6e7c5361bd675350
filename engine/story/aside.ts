import type { Micros } from "../base/units.ts";
import type { StoryScene } from "./story.ts";

/** A scene that is generated from the run. */
export interface Aside extends Pick<StoryScene, "title" | "text" | "claims" | "show" | "pace" | "dimsRaft"> {
  readonly at: Micros;
}

// Declared here, because a scene's claims are about a replay, so the replay's module cannot import them.
declare module "./replay.ts" {
  interface Replay {
    /** Added by `withAsides`. `ofActions` has a list for each user action, which begins with the action itself. */
    readonly asides?: {
      readonly ofActions: readonly (readonly Aside[])[];
      readonly ofLock: readonly Aside[];
      readonly ofRequests: readonly Aside[];
    };
  }
}
