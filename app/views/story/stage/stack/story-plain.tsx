import { plainScenes } from "../../../stage/stack/plain/scenes.ts";
import { StoryStack } from "./story-stack.tsx";

export function StoryPlain() {
  return <StoryStack sceneAt={plainScenes} />;
}
