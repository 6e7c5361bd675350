import { lazy, type ReactNode, Suspense, useEffect, useState } from "react";
import type { Alternative } from "../../features/branches/alternatives.ts";
import { isOver } from "../../playback/replay/state.ts";
import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";

/** If they cannot be loaded, the buttons are left out. */
const BranchButtons = lazy(() =>
  import("./branch-buttons.tsx").then(
    ({ BranchButtons }) => ({ default: BranchButtons }),
    () => ({ default: () => null }),
  ),
);

/** The branch buttons, and the comparison view, which closes when playback moves. Both load on demand. */
export function useBranches(): { readonly offers: ReactNode; readonly view: ReactNode } {
  const player = useReplayPlayback();
  const [view, setView] = useState<ReactNode>(null);
  const hasActed = useReplayState(({ replay }) => replay.userActions.length > 0);
  const isAtEnd = useReplayState((state) => isOver(state) && !state.chapter.waits);
  useEffect(
    () =>
      player.store.subscribe(
        (now, before) =>
          void ((now.playbackTime !== before.playbackTime || now.chapter !== before.chapter) && setView(null)),
      ),
    [player],
  );
  const show = async (alternative: Alternative): Promise<void> => {
    player.pause();
    const { StoryBranches } = await import("./branch-view.tsx");
    setView(<StoryBranches key={alternative.label[0]} alternative={alternative} onClose={() => setView(null)} />);
  };
  const choose = (alternative: Alternative): void =>
    void show(alternative).catch((error: unknown) => player.reportError(error));
  return {
    view,
    offers: <Suspense>{isAtEnd || hasActed ? <BranchButtons isAtEnd={isAtEnd} onChoose={choose} /> : null}</Suspense>,
  };
}
