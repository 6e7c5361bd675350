/** The outcome of a story's run, as plain data for the story catalogue. Times are relative to the story's start. */
import type { LabSystem } from "../../labs/catalog.ts";
import type { Micros } from "../../base/units.ts";
import type { Anomaly } from "../../run/cases/case.ts";
import type { LabSetup } from "../../systems/contract/config.ts";
import type { Account } from "../../trace/account.ts";
import type { Chapter } from "../chapter.ts";
import type { SliderCard } from "../sliders/card.ts";
import type { Replay } from "../replay.ts";
import type { StoryScript } from "../story.ts";

/** How a case ends. `who` is a client's name. */
export type StoryEnding =
  /** A case of a broken Raft rule ends in this anomaly, or without one. */
  | { readonly is: Anomaly["type"] | "no-harm" }
  /** A stale write was accepted. */
  | { readonly is: "lost-update" }
  /** No client ever believed that it held the lock. */
  | { readonly is: "nobody-holds" }
  /** The holder crashed, and the other clients had given up. */
  | { readonly is: "no-successor" }
  /** A lock that was taken at a terminal expired. */
  | { readonly is: "manual-lock-expired" }
  /** Each observer sees every service, at its latest version. */
  | { readonly is: "all-found" }
  /** `count` clients believed in the lock at once, first at `from`, and `times` times in all. */
  | { readonly is: "overlap"; readonly count: number; readonly from: Micros; readonly times: number }
  /** A client waited this long for a lock that the servers had already granted to it. */
  | { readonly is: "own-lock"; readonly who: string; readonly span: Micros }
  /** The file refused a stale write, or a write of the actual holder. */
  | { readonly is: "fenced" | "holder-refused"; readonly who: string }
  /** The client's program threw, it still waits at the end, or an observer does not see its service. */
  | { readonly is: "fails" | "stuck" | "not-found"; readonly who: string }
  /** One client believed in a lock that it did not hold, without a rival. */
  | { readonly is: "without-lock"; readonly who: string; readonly from: Micros }
  /** The clients took turns. `herd` is the number of wake-ups if they far exceed the acquisitions, and null otherwise. */
  | {
      readonly is: "in-turn";
      readonly herd: number | null;
      readonly unused: Micros;
      readonly gaveUp: readonly string[];
    }
  /** The counter's final value equals, or differs from, the number of increments. */
  | { readonly is: "counted" | "miscounted"; readonly value: number; readonly expected: number }
  /** In a lab without any of these outcomes, `count` of the clients finished. */
  | { readonly is: "finished"; readonly count: number; readonly of: number };

/** What is known about a story or case without running it. */
export interface RunInfo {
  readonly id: string;
  readonly subject: "lock" | "raft" | "etcd";
  readonly program: { readonly lock: LabSystem; readonly variant: string; readonly system: string } | null;
  readonly endsAt: Micros;
}

/** The data that a comparison shows for a lab's run, in addition to its account. */
export interface LabSummary {
  /** The display name of the backing system. */
  readonly system: string;
  readonly servers: number;
  readonly setup: LabSetup;
  /** The total time during which a client wanted the lock and no live client held it. */
  readonly unused: Micros;
  readonly messages: number;
  readonly wakeUps: number;
}

export interface CaseOutcome extends RunInfo {
  /** Only the account is kept, because a replay takes far longer to record and there are many cases. */
  readonly account: Account;
  readonly ending: StoryEnding;
  readonly summary?: LabSummary;
  /** The errors that its clients receive during the run. People search for these by their text. */
  readonly errors?: readonly string[];
  /** The run goes on after `endsAt`. */
  readonly isEndless?: true;
  /** For a case that opens in the whole stack: that moment, which is its poster. */
  readonly opening?: { readonly at: Micros; readonly replay: Replay };
}

export interface StoryOutcome extends RunInfo {
  readonly script: StoryScript;
  /** Set if the story's run is also a row in a comparison. */
  readonly asCase?: CaseOutcome;
  /** The replay of the first chapter. */
  readonly replay: Replay;
  /** The chapters, with every turn solved as "Show me" solves it. */
  readonly chapters: readonly Chapter[];
}

export type RunOutcome = CaseOutcome | StoryOutcome;

/** The data of the page Learn. It is ready long before the catalogue's, because no case has to be run. */
export interface LearnInput {
  readonly lessons: readonly StoryOutcome[];
  readonly cases: readonly RunInfo[];
  readonly sliders: readonly SliderCard[];
}
