import { tourScenes } from "../../../picture/layouts/tour/scenes.ts";
import { StoryStack } from "./story-stack.tsx";

export function StoryTour() {
  return <StoryStack sceneAt={tourScenes} lacksSteps />;
}
