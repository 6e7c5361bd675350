import { useEffect } from "react";
import { usePlayer, useRunState } from "../../../playback/live/use.ts";
import { verdictOf } from "../../../shared/view/lock-facts.ts";

/** Pauses the run when no client will request the lock again. */
export function useStopWhenOver(): void {
  const player = usePlayer();
  const isOver = useRunState(({ view: { lab } }) => lab !== null && verdictOf(lab).is === "over");
  useEffect(() => {
    if (isOver) void player.stop();
  }, [isOver, player]);
}
