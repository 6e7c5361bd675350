import { lockScenes } from "../../../stage/stack/replayed-scene.ts";
import { zooKeeperStack } from "../../../stage/stack/zookeeper/stack.ts";
import { StoryStack } from "./story-stack.tsx";

const sceneAt = lockScenes(zooKeeperStack);

export function StoryZooKeeper() {
  return <StoryStack sceneAt={sceneAt} />;
}
