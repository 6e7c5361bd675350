/** UI state shared by the stage and the panels: the open menu and the write target. */
import { useStore } from "zustand";
import { createStore, type StoreApi } from "zustand/vanilla";
import type { ProcessId, RunId } from "../../../../engine/index.ts";
import { useRunId } from "../../../playback/live/use.ts";
import type { Point } from "../../picture/marks/geometry.ts";

/** Positions are relative to the window, in CSS pixels. */
export interface StageInteraction {
  readonly menu: (Point & { readonly member: ProcessId; readonly byKey: boolean }) | null;
  /** The member that the write field sends to. Null means the leader. */
  readonly writeThrough: ProcessId | null;
  /** Incremented to make the write field take the focus. */
  readonly writeFocusCount: number;
}

const stores = new Map<RunId, StoreApi<StageInteraction>>();

export function interactionOf(runId: RunId): StoreApi<StageInteraction> {
  const known = stores.get(runId);
  if (known !== undefined) return known;
  const made = createStore<StageInteraction>(() => ({
    menu: null,
    writeThrough: null,
    writeFocusCount: 0,
  }));
  stores.set(runId, made);
  return made;
}

export function useInteraction<T>(selector: (interaction: StageInteraction) => T): T {
  return useStore(interactionOf(useRunId()), selector);
}
