/**
 * What the screen knows of each world. The player is the only one that writes here; components read through selectors
 * (`selectors.ts`, `use.ts`).
 */
import { createStore } from "zustand/vanilla";
import {
  type BreakpointHit,
  type Command,
  DEFAULT_CONFIG,
  type Goal,
  type Micros,
  type Note,
  type Placement,
  type Refusal,
  type RunSpec,
  type WorldId,
} from "../../../engine/index.ts";
import type { Localized, Plot } from "../../../engine/replay.ts";
import type { Problem } from "../../shared/problem.ts";
import { DEFAULT_SPEED, type Speed } from "../../shared/speed.ts";
import { EMPTY_MIRROR, type Mirror } from "./mirror.ts";

/** A command that was answered with a reason instead of being carried out. */
export interface Refused {
  /** Counts the refusals of this world, so that the same one twice is told twice. */
  readonly serial: number;
  readonly command: Command;
  readonly why: Refusal;
}

/** What the sandbox needs of a story. */
export interface LoadedStory {
  readonly plot: Plot;
  /** The names of its other futures. */
  readonly futures?: readonly string[];
  /** Of one with scenes; those of cases are in the dictionaries. */
  readonly title: Localized | undefined;
}

export interface WorldState {
  readonly id: WorldId;
  /** `opening` until the first keyframe; `failed` when the engine stands still. */
  readonly status: "opening" | "open" | "failed";
  readonly spec: RunSpec;
  /** The story that is told, by its id. */
  readonly story?: string | undefined;
  readonly loadedStory?: LoadedStory | undefined;
  /** The run differs from the story as written, so the story's title and description may be false of it. */
  readonly isEdited?: boolean | undefined;
  /** The tab that the last link, or the story that the address names, wants open: a new object for each. */
  readonly linkTab?: { readonly id: string | undefined };
  /** The instants at which the reader acted. A story's deeds and a link's are not among them. */
  readonly acted: readonly Micros[];
  readonly view: Mirror;
  /** The view at the furthest moment reached: it has the whole run. */
  readonly furthest: Mirror;
  /** The furthest moment reached; the view is in the past when its `n` is smaller. */
  readonly headAt: Micros;
  readonly headN: number;
  /** Set while the run continues beyond the end of a full record. Nothing after it can be replayed. */
  readonly recordEndsAt?: Micros | undefined;
  readonly hash: string;
  readonly placement: Placement;
  /** Whether workers can be had here at all. */
  readonly workers: boolean;
  /** How many futures were left for others. */
  readonly branches: number;
  /** The one of them that is shown beside this one. */
  readonly compared?: number | undefined;
  /** The breakpoint at which time stopped; null when it goes on, or stopped for another reason. */
  readonly brokeAt: BreakpointHit | null;
  /** The moment of a link that is being replayed to; null once it is there, or something else was asked for. */
  readonly goal: Goal | null;
  readonly playing: boolean;
  readonly speed: Speed;
  /** At the speed that it deserves: how time goes, and what it was last slowed for. */
  readonly bend: "slowed" | "rushed" | null;
  readonly highlight: Note | null;
  /** The last refusal that was not yet dismissed or overtaken by a command that went through. */
  readonly refused: Refused | null;
  /** Oldest first, none twice. */
  readonly problems: readonly Problem[];
}

export interface Worlds {
  readonly worlds: Readonly<Record<WorldId, WorldState>>;
}

/** The world of a page that shows only one. */
export const MAIN_WORLD: WorldId = "main";

export function emptyWorld(id: WorldId): WorldState {
  return {
    id,
    status: "opening",
    spec: { seed: 0, config: DEFAULT_CONFIG },
    acted: [],
    view: EMPTY_MIRROR,
    furthest: EMPTY_MIRROR,
    headAt: 0,
    headN: 0,
    hash: "",
    placement: "workers",
    workers: true,
    branches: 0,
    brokeAt: null,
    goal: null,
    playing: false,
    speed: DEFAULT_SPEED,
    bend: null,
    highlight: null,
    refused: null,
    problems: [],
  };
}

export const worldsStore = createStore<Worlds>(() => ({ worlds: {} }));

/** Worlds that nobody opened yet, kept so that a selector over them gives the same answer twice. */
const unopened = new Map<WorldId, WorldState>();

/** The world's state, or an empty one of status `opening` before it is opened. */
export function worldIn(state: Worlds, id: WorldId): WorldState {
  const known = state.worlds[id] ?? unopened.get(id);
  if (known !== undefined) return known;
  const empty = emptyWorld(id);
  unopened.set(id, empty);
  return empty;
}

export function readWorld(id: WorldId): WorldState {
  return worldIn(worldsStore.getState(), id);
}

export function patchWorld(id: WorldId, part: Partial<Omit<WorldState, "id">>): void {
  worldsStore.setState((state) => ({ worlds: { ...state.worlds, [id]: { ...worldIn(state, id), ...part } } }));
}

export function forgetWorld(id: WorldId): void {
  worldsStore.setState((state) => ({
    worlds: Object.fromEntries(Object.entries(state.worlds).filter(([key]) => key !== id)),
  }));
}
