import { sceneIndex } from "../../playback/replay/state.ts";
import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";
import { useStoryStrings } from "../stage/words/strings.ts";

/** The number of the scene on screen. The title at either end of a user's story has none, and is named instead. */
export function SceneCount({ format }: { readonly format: (n: number, of: number) => string }) {
  const { edges } = useStoryStrings();
  const { scenes } = useReplayPlayback().story.script;
  const edge = useReplayState(({ chapter, scene }) => chapter.scenes[scene]?.edge);
  const index = useReplayState(sceneIndex);
  return edge ? edges[edge] : format(index + 1, scenes.length);
}
