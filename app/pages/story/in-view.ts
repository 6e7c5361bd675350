/**
 * Keeps a scene on a phone's screen. The stage is limited to the height that the headline and the buttons leave, and the
 * page scrolls the site's header away if the scene needs that room too.
 */
import { type RefCallback, useCallback } from "react";
import { isAnsweredWrongly, isAsking, type ReplayState } from "../../playback/replay/state.ts";
import { useReplayState } from "../../playback/replay/use.ts";

/** The reader is expected to act, so the fault buttons under the stage belong to the scene. */
export const needsFaults = (state: ReplayState): boolean => isAsking(state) || isAnsweredWrongly(state);

/** @returns a ref for the stage, which follows the headline. Its `scroll-margin-bottom` must be seen too */
export function useStageInView(): RefCallback<HTMLElement> {
  const shown = useReplayState(({ chapter, scene }) => chapter.scenes[scene]);
  return useCallback(
    (stage: HTMLElement | null) => {
      const headline = stage?.previousElementSibling;
      if (!shown || !stage || !headline) return undefined;
      // A new observer reports at once, so each scene is revealed even if no size has changed.
      const observer = new ResizeObserver(() => reveal(headline, stage));
      observer.observe(headline);
      observer.observe(stage);
      return () => observer.disconnect();
    },
    [shown],
  );
}

/** Scrolls only down, so a reader who has gone on to the timeline stays there. An open menu stays in view too. */
function reveal(headline: Element, stage: Element): void {
  const isInHeader = document.querySelector("header details[open]") !== null;
  if (isInHeader || headline.getBoundingClientRect().top <= 0 || !matchMedia("(width < 56rem)").matches) return;
  stage.scrollIntoView({ block: "nearest" });
  // On a screen that is too low for both, the caption comes first.
  headline.scrollIntoView({ block: "nearest" });
}
