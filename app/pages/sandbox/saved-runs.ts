/**
 * Keeps the last run of each sandbox, as a run file. Runs are kept in memory for switching between sandboxes, and in
 * `sessionStorage` for a reload. A run that may contain a password stays in memory only.
 */
import type { SandboxKind } from "../../playback/store/selectors.ts";
import type { Problem } from "../../shared/problem.ts";

type Reason = Extract<Problem, { kind: "saved-run" }>["why"];

export interface SavedRun {
  /** Ties the run to the history entries that showed it. */
  readonly key: string;
  readonly file: string;
  readonly playing: boolean;
}

/** Stands for a run that exists but cannot be restored. */
interface LostRun {
  readonly key?: string;
  readonly lost: Reason;
}

const inMemory = new Map<SandboxKind, SavedRun>();
const nameOf = (kind: SandboxKind): string => `lockstep-run-${kind}`;

export function saveRun(kind: SandboxKind, run: SavedRun, hasPasswords: boolean): void {
  inMemory.set(kind, run);
  const { key } = run;
  if (!store(kind, hasPasswords ? { key, lost: "passwords" } : run)) store(kind, { key, lost: "too-large" });
}

function store(kind: SandboxKind, value: SavedRun | LostRun): boolean {
  try {
    sessionStorage.setItem(nameOf(kind), JSON.stringify(value));
    return true;
  } catch {
    return false;
  }
}

export function loadRun(kind: SandboxKind): SavedRun | LostRun | null {
  const kept = inMemory.get(kind);
  if (kept !== undefined) return kept;
  let text: string | null = null;
  try {
    text = sessionStorage.getItem(nameOf(kind));
    if (text === null) return null;
    const { key, file, playing, lost } = JSON.parse(text) as Readonly<Record<string, unknown>>;
    if (typeof key !== "string") return { lost: "damaged" };
    if (typeof file === "string") return { key, file, playing: playing === true };
    return { key, lost: lost === "passwords" || lost === "too-large" ? lost : "damaged" };
  } catch {
    // Without any text, it is the storage that is unavailable.
    return text === null ? null : { lost: "damaged" };
  }
}
