import { useEffect, useState } from "react";
import { usePlayer } from "../../playback/live/use.ts";
import type { Mirror } from "../../playback/store/mirror.ts";
import { readRunState } from "../../playback/store/run-state.ts";
import { READABLE_MS, throttle } from "../../shared/ui/throttle.ts";

/** The whole view, updated a few times a second, for a panel that reads much of it. */
export function useThrottledView(): Mirror {
  const player = usePlayer();
  const [view, setView] = useState(() => readRunState(player.runId).view);
  useEffect(() => {
    const show = throttle(READABLE_MS, (latest: Mirror) => setView(latest));
    const off = player.onFrame(show.call);
    return () => {
      off();
      show.cancel();
    };
  }, [player]);
  return view;
}
