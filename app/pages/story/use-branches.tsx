import { lazy, type ReactNode, Suspense, useEffect, useState } from "react";
import type { Alternative } from "../../features/branches/alternatives.ts";
import { isOver } from "../../playback/replay/replay-player.ts";
import { useNarrator, useTelling } from "../../playback/replay/use.ts";

/** Without a network there are none. */
const Offers = lazy(() =>
  import("../../features/branches/story-offers.tsx").then(
    ({ StoryOffers }) => ({ default: StoryOffers }),
    () => ({ default: () => null }),
  ),
);

/** The offers of other futures, and the view of two, which stays until the story moves. Both are fetched when they are due. */
export function useFutures(): { readonly offers: ReactNode; readonly view: ReactNode } {
  const narrator = useNarrator();
  const [view, setView] = useState<ReactNode>(null);
  const hasActed = useTelling(({ film }) => film.own.length > 0);
  const isAtEnd = useTelling((telling) => isOver(telling) && !telling.chapter.waits);
  useEffect(
    () =>
      narrator.store.subscribe(
        (now, before) => void ((now.watched !== before.watched || now.chapter !== before.chapter) && setView(null)),
      ),
    [narrator],
  );
  const show = async (alternative: Alternative): Promise<void> => {
    narrator.pause();
    const { StoryFutures } = await import("../../features/branches/story-view.tsx");
    setView(<StoryFutures key={alternative.label[0]} alternative={alternative} onClose={() => setView(null)} />);
  };
  const choose = (alternative: Alternative): void =>
    void show(alternative).catch(() => narrator.store.setState({ failed: true }));
  return {
    view,
    offers: <Suspense>{isAtEnd || hasActed ? <Offers isAtEnd={isAtEnd} onChoose={choose} /> : null}</Suspense>,
  };
}
