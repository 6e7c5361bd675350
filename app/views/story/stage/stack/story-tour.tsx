import { plainScenes } from "../../../picture/layouts/tour/scenes.ts";
import { StoryStack } from "./story-stack.tsx";

export function StoryPlain() {
  return <StoryStack sceneAt={plainScenes} />;
}
