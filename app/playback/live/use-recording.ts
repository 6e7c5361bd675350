import { useEffect, useState } from "react";
import type { RunRecording } from "../../../engine/index.ts";
import { runStateIn, runsStore } from "../store/run-state.ts";
import { usePlayer } from "./use.ts";

/** The run's recording with its branches. It is read again when the run, branch count or compared branch changes. */
export function useRecording(): RunRecording | null {
  const player = usePlayer();
  const [run, setRun] = useState<RunRecording | null>(null);
  useEffect(() => {
    const read = (): void => void player.recording().then(setRun);
    read();
    return runsStore.subscribe((after, before) => {
      const [now, was] = [runStateIn(after, player.runId), runStateIn(before, player.runId)];
      if (now.spec !== was.spec || now.branches !== was.branches || now.compared !== was.compared) read();
    });
  }, [player]);
  return run;
}
