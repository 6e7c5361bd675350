/** The story page's branch buttons and comparison. Both load on demand. */
import { type ComponentType, lazy, Suspense, useEffect } from "react";
import { isQuestionIn } from "../../playback/replay/predictions.ts";
import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";
import { usePlayback, usePlaybackValue } from "../../playback/use.ts";

/** If they cannot be loaded, the buttons are left out. */
const WhatIfButtons = lazy<ComponentType>(() =>
  import("../../features/branches/what-if-buttons.tsx").catch(() => ({ default: () => null })),
);

export const InlineComparison = lazy<ComponentType<{ readonly branch: number }>>(() =>
  import("../../features/branches/inline-comparison.tsx").catch(() => ({ default: LoadFailed })),
);

export function LoadFailed() {
  const playback = usePlayback();
  useEffect(() => {
    playback.compare(undefined);
    playback.reportError(null);
  }, [playback]);
  return null;
}

export function BranchButtons() {
  const isDue = usePlaybackValue((playback) => playback.position().isOver || playback.info().isEdited);
  const player = useReplayPlayback();
  // A comparison shows how each branch ends, which would answer the question.
  const isQuestionAhead = useReplayState(({ chapter }) => isQuestionIn(chapter, player.openQuestion()));
  // Without a boundary here, the result of the user's action would wait for the buttons to load.
  return <Suspense>{isDue && !isQuestionAhead && <WhatIfButtons />}</Suspense>;
}
