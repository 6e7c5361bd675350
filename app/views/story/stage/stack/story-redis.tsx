import { redisStack } from "../../../stage/stack/redis/stack.ts";
import { lockScenes } from "../../../stage/stack/replayed-scene.ts";
import { StoryStack } from "./story-stack.tsx";

const sceneAt = lockScenes(redisStack);

export function StoryRedis() {
  return <StoryStack sceneAt={sceneAt} />;
}
