/** A challenge, once its file has been read. docs/reference/challenges.md describes the file. */
import type { LabConfig } from "../../labs/config.ts";
import type { Command } from "../../bus/command.ts";
import type { FailureKind } from "../../verify/search/lab-types.ts";
import type { CardRow } from "../../verify/search/report-card.ts";
import type { Fact } from "../facts.ts";
import type { Localized, Plot } from "../story.ts";

interface Texts {
  readonly title: Localized;
  /** The goal in one sentence. */
  readonly task: Localized;
  /** What is special about the start, such as a rule that is off. */
  readonly given?: { readonly title: Localized; readonly text: Localized } | undefined;
  readonly hints: readonly Localized[];
  /** Shown once the challenge is solved. */
  readonly lesson?: Localized | undefined;
}

/** The player injects faults until the run shows a failure. */
export interface BreakChallenge extends Texts {
  readonly kind: "break";
  readonly plot: Plot;
  readonly isRuleOff: boolean;
  /** Simulated seconds per second of playback. */
  readonly speed: number;
  /** They must be reached in this order. */
  readonly goals: readonly Goal[];
  readonly actions: readonly Action[];
  /** The budget: the most that the player's actions may cost together. */
  readonly faults: number;
  /** The cheapest that is known. Homework has none. */
  readonly solution?: readonly Move[] | undefined;
}

export interface Goal {
  readonly text: Localized;
  readonly when: Fact;
  /** In seconds: the earliest time that counts, and how long the fact must hold without a break. */
  readonly from?: number | undefined;
  readonly for?: number | undefined;
}

/** The actions that need no command in the file, with their usual costs. */
export const USUAL_COSTS = {
  crash: 1,
  pause: 1,
  isolate: 1,
  restart: 0,
  resume: 0,
  reconnect: 0,
  "time-out": 0,
  write: 0,
  read: 0,
} as const;

export type UsualAction = keyof typeof USUAL_COSTS;

export const isUsualAction = (name: string): name is UsualAction => Object.hasOwn(USUAL_COSTS, name);

export interface Action {
  readonly do: string;
  readonly label?: Localized | undefined;
  readonly cost: number;
  /** One for each process that the action can be aimed at, or a single one without a target. */
  readonly choices: readonly { readonly on?: string | undefined; readonly command: Command }[];
}

export interface Move {
  /** In seconds. */
  readonly at: number;
  readonly do: string;
  readonly on?: string | undefined;
}

/** The player changes a lock until the search finds no failure. */
export interface FixChallenge extends Texts {
  readonly kind: "fix";
  readonly goals: readonly CellGoal[];
  readonly subject: { readonly program: string } | { readonly lab: LabConfig; readonly settings: readonly Setting[] };
  /** In seconds. A dead holder blocks the other clients for a whole TTL, and the search waits for any. */
  readonly ttlMax?: number | undefined;
  readonly solution?: Repair | undefined;
  /** The older engine that judges a repair, as in a `RunSpec`. */
  readonly engine?: number;
}

/** A cell of the report card that must read "Held". */
export interface CellGoal {
  readonly text: Localized;
  readonly fault: CardRow;
  readonly property: FailureKind;
}

export interface Setting {
  readonly label: Localized;
  /** The first is the one that the challenge starts with. `lock` has the fields of the lab that it changes. */
  readonly choices: readonly { readonly label: Localized; readonly lock: object }[];
}

/** A program's text, or the index of the choice for each setting. */
export type Repair = string | readonly number[];

export type Challenge = BreakChallenge | FixChallenge;
