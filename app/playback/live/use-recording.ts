import { useEffect, useState } from "react";
import type { RunRecording } from "../../../engine/index.ts";
import { worldIn, worldsStore } from "../store/worlds.ts";
import { usePlayer } from "./use.ts";

/** The run's recording with its branches. It is read again when the run, branch count or compared branch changes. */
export function useRecording(): RunRecording | null {
  const player = usePlayer();
  const [run, setRun] = useState<RunRecording | null>(null);
  useEffect(() => {
    const read = (): void => void player.recording().then(setRun);
    read();
    return worldsStore.subscribe((after, before) => {
      const [now, was] = [worldIn(after, player.world), worldIn(before, player.world)];
      if (now.spec !== was.spec || now.branches !== was.branches || now.compared !== was.compared) read();
    });
  }, [player]);
  return run;
}
