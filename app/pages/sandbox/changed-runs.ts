/** Keeps the runs that the user has changed in `localStorage`, so that they outlast their tab. Each has a key of its own. */
import { readStored, removeStored, storedKeys, writeStored } from "../../shared/storage.ts";
import type { Copy, SavedRun, Slot } from "./saved-runs.ts";

export const CHANGED_RUNS_MAX = 100;
const PREFIX = "lockstep-changed-run:";

export interface ChangedRun extends SavedRun {
  readonly copy: Copy;
  readonly slot: Slot;
  readonly isStack: boolean;
  /** The number of its commands. */
  readonly actions: number;
  /** When it was last changed, in milliseconds since 1970. */
  readonly changedAt: number;
  /** The user has closed the offer to continue it. */
  readonly isDeclined?: true | undefined;
}

export const newId = (): string => Math.random().toString(36).slice(2);

export const hasChangedRuns = (): boolean => storedKeys("localStorage", PREFIX).length > 0;

/** Newest first. Damaged ones are skipped. */
export function changedRuns(): ChangedRun[] {
  return storedKeys("localStorage", PREFIX)
    .flatMap((name) => read(name) ?? [])
    .toSorted((a, b) => b.changedAt - a.changedAt);
}

function read(name: string): ChangedRun | undefined {
  const run = readStored("localStorage", name) as Partial<ChangedRun> | null | undefined;
  const isWhole = typeof run?.file === "string" && typeof run.key === "string" && Number.isFinite(run.changedAt);
  return isWhole && PREFIX + run.copy?.id === name ? (run as ChangedRun) : undefined;
}

/**
 * Replaces the run's earlier state. If another tab has changed that meanwhile, both are kept.
 *
 * @param before what this tab last stored or restored of the run
 * @returns null if storage is blocked or full
 */
export function storeChangedRun(
  run: Omit<ChangedRun, "copy" | "changedAt">,
  signature: string,
  before: Copy | undefined,
): Copy | null {
  const stored = before && read(PREFIX + before.id);
  const own = stored?.copy.signature === before?.signature ? stored : undefined;
  const copy = { id: own?.copy.id ?? newId(), signature };
  const isSame = own?.copy.signature === signature;
  const record: ChangedRun = {
    ...run,
    copy,
    changedAt: isSame ? own.changedAt : Date.now(),
    isDeclined: isSame ? own.isDeclined : undefined,
  };
  if (!writeStored("localStorage", PREFIX + copy.id, record)) return null;
  if (storedKeys("localStorage", PREFIX).length > CHANGED_RUNS_MAX)
    changedRuns().slice(CHANGED_RUNS_MAX).forEach(deleteChangedRun);
  return copy;
}

export function declineChangedRun({ copy }: ChangedRun): void {
  const stored = read(PREFIX + copy.id);
  if (stored !== undefined) writeStored("localStorage", PREFIX + copy.id, { ...stored, isDeclined: true });
}

export function deleteChangedRun({ copy }: ChangedRun): void {
  removeStored("localStorage", PREFIX + copy.id);
}
