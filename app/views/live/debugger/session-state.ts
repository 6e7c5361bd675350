/** The debugger's state. A client's card reads it, so it must not import the actions, which load later. */
import { create } from "zustand";
import type { DebugResult, ProcessId } from "../../../../engine/index.ts";
import type { DebuggerView } from "./position.ts";
import type { Report } from "./report.ts";

export interface Undo extends Pick<Session, "cursors" | "report"> {
  readonly client: ProcessId;
  /** Absent if the step did not move the simulation. */
  readonly position?: DebugResult["from"];
}

interface Session extends DebuggerView {
  /** What the last action did. It is cleared when anything else moves the run, and so is `history`. */
  readonly report: Report | null;
  readonly history: readonly Undo[];
}

export const useSession = create<Session>(() => ({
  language: "pseudo",
  breakpoints: new Set(),
  cursors: {},
  report: null,
  history: [],
}));
