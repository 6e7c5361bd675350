/** The last step in the whole stack. */
import { create } from "zustand";
import type { ProcessId } from "../../../../engine/index.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";

export interface StepNote {
  /** `running`: it is still being shown. */
  readonly kind: "running" | "done" | "interrupted" | "stuck";
  readonly client: ProcessId;
  /** The run before the step. */
  readonly before: Mirror;
  /** Once the step is over, the note holds only while the run stands at this event. */
  readonly event: number;
}

export const useStepNote = create<StepNote | null>(() => null);
