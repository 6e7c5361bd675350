import { createContext, useContext, useState } from "react";
import { useStore } from "zustand";
import type { Micros, RunId } from "../../../engine/index.ts";
import { usePlayback } from "../use.ts";
import type { Mirror } from "../../shared/view/mirror.ts";
import { MAIN_RUN, type RunState, runStateIn, runsStore } from "../store/run-state.ts";
import { shownView } from "../store/selectors.ts";
import { hasStarted } from "../../shared/view/facts.ts";
import type { LivePlayback } from "./controls.ts";

/** For the sandbox's views, which are only rendered for a live run. */
export const usePlayer = usePlayback as () => LivePlayback;

/** The id of the run that the components inside it show. */
export const RunIdContext = createContext<RunId>(MAIN_RUN);

/** Returns a function that pauses the run and seeks to a time. */
export function usePauseAt(): (at: Micros) => void {
  const player = usePlayer();
  return (at) => {
    player.pause();
    void player.seek(at);
  };
}

export function useRunId(): RunId {
  return useContext(RunIdContext);
}

export function useView<T>(selector: (view: Mirror) => T, runId?: RunId): T {
  const current = useRunId();
  return useStore(runsStore, (state) => selector(shownView(runStateIn(state, runId ?? current))));
}

export function useRunState<T>(selector: (state: RunState) => T, runId?: RunId): T {
  const current = useRunId();
  return useStore(runsStore, (state) => selector(runStateIn(state, runId ?? current)));
}

/** Like `hasStarted`, but it stays true after the user seeks back to before the first leader. */
export function useStarted(): boolean {
  const now = useView(hasStarted);
  const [ever, setEver] = useState(now);
  if (now && !ever) setEver(true);
  return now || ever;
}
