import { useEffect, useState } from "react";
import { usePlayer } from "../../playback/live/use.ts";
import type { Mirror } from "../../playback/store/mirror.ts";
import { readWorld } from "../../playback/store/worlds.ts";
import { READABLE_MS, throttle } from "../../shared/ui/throttle.ts";

/** The whole view, updated a few times a second, for a panel that reads much of it. */
export function useThrottledView(): Mirror {
  const player = usePlayer();
  const [view, setView] = useState(() => readWorld(player.world).view);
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
