import { useReplayState } from "../../../playback/replay/use.ts";
import { highlightAt } from "./highlight.ts";

/** @returns a function that gives the `data-highlighted` attribute for a part's name */
export function useHighlight(): (name: string) => "" | undefined {
  const highlight = useReplayState(({ chapter, scene, at }) => highlightAt(chapter.scenes[scene], at));
  return (name) => (name === highlight ? "" : undefined);
}
