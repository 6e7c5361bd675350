import { useReplayState } from "../../../playback/replay/use.ts";
import { highlightOf } from "./highlight.ts";

/** @returns a function that gives the `data-highlighted` attribute for a part's name */
export function useHighlight(): (name: string) => "" | undefined {
  const highlight = useReplayState((state) => highlightOf(state.chapter.scenes[state.scene]));
  return (name) => (name === highlight ? "" : undefined);
}
