import { redisFooters, redisScenes } from "../../../stage/stack/redis/scenes.ts";
import { StoryStack } from "./story-stack.tsx";

export function StoryRedis() {
  return <StoryStack sceneAt={redisScenes} rowsOf={redisFooters} />;
}
