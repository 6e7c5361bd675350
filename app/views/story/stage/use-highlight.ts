import { captionTime } from "../../../playback/replay/state.ts";
import { useReplayState } from "../../../playback/replay/use.ts";
import { highlightAt } from "./highlight.ts";

/** @returns a function that gives the `data-highlighted` attribute for a part's name */
export function useHighlight(): (name: string) => "" | undefined {
  const highlight = useReplayState((state) => highlightAt(state.chapter.scenes[state.scene], captionTime(state)));
  return (name) => (name === highlight ? "" : undefined);
}
