/**
 * Keeps the last run of each sandbox, as a run file. Runs are kept in memory for switching between sandboxes, and in
 * `sessionStorage` for a reload. `run-keeper.ts` masks the passwords of those that are stored.
 */
import type { PicturedSystem } from "../../../engine/index.ts";
import type { SandboxKind } from "../../playback/store/selectors.ts";
import type { Problem } from "../../shared/problem.ts";
import { readStored, removeStored, writeStored } from "../../shared/storage.ts";

/** The editor's run is kept apart from the lock sandbox's, so that the user can return to either. */
export type Slot = SandboxKind | "editor";

/**
 * `stack-etcd` and the like have the run that the user has left for a lock on another system, so that Back returns to it.
 * `stack` is the older name of that place. A case that was only viewed has a place of its own too, so that it survives a
 * reload without replacing its sandbox's last run. `kept-KEY` has a run that shares its sandbox with a neighbour in the
 * history, as the runs before and after a switch of Raft's rules do.
 */
export type Place = Slot | "stack" | `stack-${PicturedSystem}` | `${Slot}-case` | `kept-${string}`;

type Reason = Extract<Problem, { kind: "saved-run" }>["why"];

/** Names a run in `localStorage`, and the state in which a tab last saw it. */
export interface Copy {
  readonly id: string;
  /** Differs for different commands, and is the same for a run and its masked form. */
  readonly signature: string;
}

export interface SavedRun {
  /** Ties the run to the history entries that showed it. */
  readonly key: string;
  readonly file: string;
  readonly playing: boolean;
  /** The end of the timeline, if the user has gone back to before a command. */
  readonly headAt?: number | undefined;
  /** The user has changed the run, which therefore also has a copy in `localStorage`. */
  readonly isChanged?: boolean | undefined;
  readonly copy?: Copy | undefined;
  /** Masks stand for its passwords, and its hash may be that of an earlier position. */
  readonly hasMasks?: boolean | undefined;
}

/** Stands for a run that exists but cannot be restored. */
interface LostRun {
  readonly key?: string;
  readonly lost: Reason;
}

export const KEPT_MAX = 12;
const KEPT_NAME = "lockstep-kept-runs";

let keptInMemory: readonly string[] | undefined;
const inMemory = new Map<Place, SavedRun>();
const nameOf = (slot: Place): string => `lockstep-run-${slot}`;

export function rememberRun(place: Place, run: SavedRun): void {
  inMemory.set(place, run);
}

export function storeRun(place: Place, run: SavedRun | LostRun): void {
  if (!store(place, run) && run.key !== undefined) store(place, { key: run.key, lost: "too-large" });
}

/** The keys of the runs that have a place of their own, oldest first. */
export function keptKeys(): readonly string[] {
  const keys = keptInMemory ?? readStored("sessionStorage", KEPT_NAME);
  return Array.isArray(keys) ? keys : [];
}

/** Gives a run a place of its own. The oldest such run makes way, so that these places cannot fill the storage. */
export function keepRun(key: string): void {
  const keys = [...keptKeys().filter((other) => other !== key), key];
  keptInMemory = keys.slice(-KEPT_MAX);
  writeStored("sessionStorage", KEPT_NAME, keptInMemory);
  for (const oldest of keys.slice(0, -KEPT_MAX)) {
    inMemory.delete(`kept-${oldest}`);
    removeStored("sessionStorage", nameOf(`kept-${oldest}`));
  }
}

/** Forgets the runs in memory, as a reload does. @internal */
export function forgetRuns(): void {
  inMemory.clear();
  keptInMemory = undefined;
}

function store(slot: Place, value: SavedRun | LostRun): boolean {
  return writeStored("sessionStorage", nameOf(slot), value);
}

export function loadRun(slot: Place): SavedRun | LostRun | null {
  const kept = inMemory.get(slot);
  if (kept !== undefined) return kept;
  let text: string | null = null;
  try {
    text = sessionStorage.getItem(nameOf(slot));
    if (text === null) return null;
    const stored = JSON.parse(text) as Readonly<Record<string, unknown>>;
    const { key, file, playing, lost } = stored;
    if (typeof key !== "string") return { lost: "damaged" };
    if (typeof file === "string") return { ...stored, key, file, playing: playing === true };
    return { key, lost: lost === "passwords" || lost === "too-large" ? lost : "damaged" };
  } catch {
    // Without any text, it is the storage that is unavailable.
    return text === null ? null : { lost: "damaged" };
  }
}
