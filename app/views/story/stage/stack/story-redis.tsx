import { redisFooters, redisScenes } from "../../../picture/layouts/redis-scenes.ts";
import { StoryStack } from "./story-stack.tsx";

export function StoryRedis() {
  return <StoryStack sceneAt={redisScenes} rowsOf={redisFooters} />;
}
