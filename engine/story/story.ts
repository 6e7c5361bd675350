/** The one shape of all that is told: a run, its deeds, its other futures, and what is said of it. docs/stories.md has more. */
import type { Micros } from "../base/units.ts";
import type { StoryStep } from "../labs/story-data.ts";
import type { RunSpec } from "../scenario/config.ts";
import type { Command, ProcessId } from "../sim/command.ts";
import type { Claim } from "./claims.ts";
import type { Fact } from "./facts.ts";

/** `{leader}`, `{term}` and `{asker}` are filled in from the run, as it is when the scene begins. An empty one is told in the other language. */
export type Localized = readonly [english: string, chinese: string];

/** Seconds of the story, or the first time from there on that a fact is so. */
export type Moment = number | Fact;

/** A run and what is done to it. */
export interface Plot {
  readonly spec: RunSpec;
  /** The run's own time at which the story's clock shows 0. */
  readonly startsAt: Micros;
  readonly steps: readonly StoryStep[];
  /** In seconds of the story. */
  readonly endsAt: number;
}

export interface Story extends Plot {
  readonly id: string;
  /** Other deeds for the same run, by name. */
  readonly futures: Readonly<Record<string, readonly StoryStep[]>>;
  /** Other runs that a chapter may tell as it would a future: another program, other servers. */
  readonly reruns?: Readonly<Record<string, Plot>>;
  /** Without one it is a case: a run with an outcome, shown in the sandbox. */
  readonly script?: Script;
}

export interface Script {
  /** Its column in the list. */
  readonly part: "lock" | "raft" | "etcd" | "today";
  /** A line break stands where one reads best. */
  readonly title: Localized;
  /** The outcome that the title states, as claims about the whole run. Empty if the title states none. */
  readonly titleSays: readonly Claim[];
  /** What an expert would search for. It replaces a title or heading whose outcome the user has prevented. */
  readonly term: Localized;
  /** Its best moment, in seconds: the first picture. */
  readonly poster: number;
  /** Seconds of the run in a second of watching, where time is not bent. */
  readonly speed: number;
  readonly scenes: readonly Scene[];
  readonly staging?: Staging;
  /** Where it leads whoever wants more: cases or stories, by id, each with a few words. */
  readonly cases?: Readonly<Record<string, Localized>>;
}

/** What the stage shows of a lab's programs, beyond the usual. */
export interface Staging {
  /** Their program in up to six short lines, each with the steps that it stands for. */
  readonly lines?: readonly { readonly words: Localized; readonly steps: readonly string[] }[];
  /** What the number is called that orders the line. The line is then shown, for three programs or more. */
  readonly order?: Localized;
  /** The buttons strike this program, not the leader. */
  readonly victim?: ProcessId;
}

export interface Scene {
  readonly when: Moment;
  readonly title: Localized;
  readonly words: Localized;
  /** For where there is room for one sentence, if not the title; and for a speaker. */
  readonly caption?: Localized;
  readonly note?: Localized;
  /** What its texts state about the run. The scene is shown only if every claim holds while it lasts. */
  readonly says: readonly Claim[];
  /** The frame at which the story page, a talk and an embed all stop in this scene. */
  readonly still?: Moment;
  readonly show: "lock" | "servers";
  /** What decides in it, and is slowed. The rest takes as long as its words take to read. */
  readonly pace?: readonly Slowed[];
  /** The reader is asked for it: it begins a chapter, which goes up to the next such scene. */
  readonly offer?: Offer;
  /** Of the first scene of a chapter: the future that it tells. */
  readonly future?: string;
  /** Of the last: it goes on at least until this second. Of a turn: the run waits until then, and stands. */
  readonly until?: number;
  readonly turn?: Turn;
}

export interface Offer {
  readonly label: Localized;
  readonly term: Localized;
  readonly heading: Localized;
  /** The outcome that the heading states. See `Script.titleSays`. */
  readonly headingSays: readonly Claim[];
}

export interface Slowed {
  /** Left out: from the scene's beginning. */
  readonly from?: Moment;
  readonly to: Moment;
  /** Of watching. */
  readonly seconds: number;
}

/** The user is asked to act. Any actions count that lead to the outcome. */
export interface Turn {
  /** The action has taken effect, and the script continues. */
  readonly until: Fact;
  /** The outcome that the scene asks for, if that comes later. Default: `until`. */
  readonly goal?: Fact;
  readonly hint: Localized;
  /** What "Show me" does: to the leader, or as it is given. */
  readonly solve: "crash" | "pause" | "cut-off" | Command;
}

export type ScriptedStory = Story & { readonly script: Script };

export function plotOf({ spec, startsAt, steps, endsAt, futures, reruns }: Story, future?: string): Plot {
  return reruns?.[future ?? ""] ?? { spec, startsAt, endsAt, steps: futures[future ?? ""] ?? steps };
}
