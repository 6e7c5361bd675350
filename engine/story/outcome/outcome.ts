/** What came of a story's run, as plain data for the list of stories. Instants count from the story's start. */
import type { Micros } from "../../base/units.ts";
import type { Harm } from "../../scenario/stories/story.ts";
import type { LabSetup } from "../../systems/contract/config.ts";
import type { HoldLease } from "../../trace/lab-view.ts";
import type { Chapter } from "../chapter.ts";
import type { Replay, Span } from "../replay.ts";
import type { Script } from "../story.ts";

/** `wrong`: it believes that it holds the lock, and does not. `unaware`: the other way round. */
export type Doing = "holds" | "wrong" | "unaware" | "works" | "waits" | "frozen" | "down";

export interface ProgramLane {
  readonly name: string;
  readonly bands: readonly (Span & { readonly kind: Doing })[];
}

/** `who` is a program's name. */
export type Ending =
  | { readonly is: Harm["type"] | "no-harm" | "lost-update" | "nobody-holds" | "no-heir" | "runs-out" | "all-found" }
  | { readonly is: "overlap"; readonly count: number; readonly from: Micros; readonly times: number }
  | { readonly is: "own-lock"; readonly who: string; readonly span: Micros }
  | {
      readonly is: "fenced" | "holder-refused" | "fails" | "stuck" | "not-found";
      readonly who: string;
    }
  | { readonly is: "without-lock"; readonly who: string; readonly from: Micros }
  /** `herd`: how many wake-ups there were, if far more than turns. */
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

/** What a comparison shows of a lab's run, beside its programs' lanes. */
export interface LabCourse {
  /** What its servers are called. */
  readonly system: string;
  readonly servers: number;
  readonly setup: LabSetup;
  /** Of whoever held the lock then. */
  readonly leases: readonly HoldLease[];
  /** `lost`: it took the place of the holder's. */
  readonly writes: readonly {
    readonly at: Micros;
    readonly who: string;
    readonly came: "taken" | "refused" | "lost";
  }[];
  readonly outages: readonly (Span & { readonly server: string })[];
  /** For how long somebody wanted the lock, and no live program had it. */
  readonly unused: Micros;
  readonly messages: number;
  readonly wakeUps: number;
}

export interface CaseOutcome extends Run {
  /** A film takes far longer to make than a lab's lanes, and there are many labs. */
  readonly seen: { readonly lanes: readonly ProgramLane[] } | { readonly replay: Replay };
  readonly ending: Ending;
  readonly course?: LabCourse;
}

export interface StoryOutcome extends Run {
  readonly script: Script;
  /** Where its run is a row of a comparison. */
  readonly asCase?: CaseOutcome;
  /** Of its first chapter. */
  readonly seen: { readonly replay: Replay };
  /** With every turn done as "Show me" does it. */
  readonly chapters: readonly Chapter[];
}

export type Outcome = CaseOutcome | StoryOutcome;
