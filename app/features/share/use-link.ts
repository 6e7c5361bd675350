import { useEffect, useState } from "react";
import type { Outcome } from "../../shared/link/link.ts";
import { usePlayer } from "../../playback/live/use.ts";
import { useWorld } from "../../playback/store/use.ts";

/** Of the run that is shown; null while it is made. One without masks is never shown once they are asked for. */
export function useLink(): Outcome<string> | null {
  const player = usePlayer();
  const masked = useWorld((world) => world.masked === true);
  const [made, setMade] = useState<{ readonly masked: boolean; readonly link: Outcome<string> }>();
  useEffect(() => {
    let current = true;
    void player.share().then((link) => current && setMade({ masked, link }));
    return () => void (current = false);
  }, [player, masked]);
  return made?.masked === masked ? made.link : null;
}
