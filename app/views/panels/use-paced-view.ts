import { useEffect, useState } from "react";
import { usePlayer } from "../../playback/live/use.ts";
import type { Mirror } from "../../playback/store/mirror.ts";
import { readWorld } from "../../playback/store/worlds.ts";
import { paced } from "../../shared/ui/paced.ts";

/** Words that change faster cannot be read, and each change costs a layout. */
const READABLE_MS = 200;

/** The whole view, for a panel that reads much of it: a few times a second. */
export function usePacedView(): Mirror {
  const player = usePlayer();
  const [view, setView] = useState(() => readWorld(player.world).view);
  useEffect(() => {
    const show = paced(READABLE_MS, (latest: Mirror) => setView(latest));
    const off = player.onFrame(show.call);
    return () => {
      off();
      show.cancel();
    };
  }, [player]);
  return view;
}
