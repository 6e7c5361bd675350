/** The outcome of a story's run, as plain data for the story catalogue. Times are relative to the story's start. */
import type { Micros } from "../../base/units.ts";
import type { Anomaly } from "../../scenario/stories/story.ts";
import type { LabSetup } from "../../systems/contract/config.ts";
import type { HoldLease } from "../../trace/lab-view.ts";
import type { Chapter } from "../chapter.ts";
import type { Replay, TimeSpan } from "../replay.ts";
import type { StoryScript } from "../story-data.ts";

/** `wrong`: the client believes that it holds the lock but does not. `unaware`: it holds the lock without knowing. */
export type Activity = "holds" | "wrong" | "unaware" | "works" | "waits" | "frozen" | "down";

export interface ProgramLane {
  readonly name: string;
  readonly bands: readonly (TimeSpan & { readonly kind: Activity })[];
}

/** `who` is a program's name. */
export type StoryEnding =
  | { readonly is: Anomaly["type"] | "no-harm" | "lost-update" | "nobody-holds" | "no-heir" | "runs-out" | "all-found" }
  | { readonly is: "overlap"; readonly count: number; readonly from: Micros; readonly times: number }
  | { readonly is: "own-lock"; readonly who: string; readonly span: Micros }
  | {
      readonly is: "fenced" | "holder-refused" | "fails" | "stuck" | "not-found";
      readonly who: string;
    }
  | { readonly is: "without-lock"; readonly who: string; readonly from: Micros }
  /** `herd` is the number of wake-ups if they far exceed the acquisitions, and null otherwise. */
  | {
      readonly is: "in-turn";
      readonly herd: number | null;
      readonly unused: Micros;
      readonly gaveUp: readonly string[];
    }
  | { readonly is: "counted" | "miscounted"; readonly value: number; readonly meant: number }
  | { readonly is: "finished"; readonly count: number; readonly of: number };

interface Run {
  readonly id: string;
  readonly subject: "lock" | "raft" | "etcd";
  readonly program: { readonly lock: string; readonly variant: string; readonly system: string } | null;
  readonly endsAt: Micros;
}

/** The data that a comparison shows for a lab's run, in addition to the client lanes. */
export interface LabSummary {
  /** The display name of the backing system. */
  readonly system: string;
  readonly servers: number;
  readonly setup: LabSetup;
  /** The leases of each successive lock holder. */
  readonly leases: readonly HoldLease[];
  /** `lost` marks a write that overwrote the holder's write (a lost update). */
  readonly writes: readonly {
    readonly at: Micros;
    readonly who: string;
    readonly came: "taken" | "refused" | "lost";
  }[];
  readonly outages: readonly (TimeSpan & { readonly server: string })[];
  /** The total time during which a client wanted the lock and no live client held it. */
  readonly unused: Micros;
  readonly messages: number;
  readonly wakeUps: number;
}

export interface CaseOutcome extends Run {
  /** Labs use lanes, because a replay takes far longer to record and there are many labs. */
  readonly seen: { readonly lanes: readonly ProgramLane[] } | { readonly replay: Replay };
  readonly ending: StoryEnding;
  readonly summary?: LabSummary;
}

export interface StoryOutcome extends Run {
  readonly script: StoryScript;
  /** Set if the story's run is also a row in a comparison. */
  readonly asCase?: CaseOutcome;
  /** The replay of the first chapter. */
  readonly seen: { readonly replay: Replay };
  /** The chapters, with every turn solved as "Show me" solves it. */
  readonly chapters: readonly Chapter[];
}

export type RunOutcome = CaseOutcome | StoryOutcome;
