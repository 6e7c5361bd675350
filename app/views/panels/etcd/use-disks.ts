import { useEffect, useState } from "react";
import { type DiskView, share } from "../../../../engine/index.ts";
import { usePlayer } from "../../../playback/live/use.ts";
import { throttle } from "../../../shared/ui/paced.ts";

/** Often enough to see a segment grow. Each poll makes the engine walk all files. */
const EVERY_MS = 500;

/** The files on each member's disk, polled while the run changes. Null until the first result. */
export function useDisks(): readonly DiskView[] | null {
  const player = usePlayer();
  const [disks, setDisks] = useState<readonly DiskView[] | null>(null);
  useEffect(() => {
    let left = false;
    let asking = false;
    let missed = false;
    const ask = throttle(EVERY_MS, () => {
      missed = asking;
      if (asking) return;
      asking = true;
      void player.disks().then((told) => {
        asking = false;
        if (left) return;
        setDisks((before) => share(before, told));
        if (missed) ask.call();
      });
    });
    const off = player.onFrame(() => ask.call());
    return () => {
      left = true;
      off();
      ask.cancel();
    };
  }, [player]);
  return disks;
}
