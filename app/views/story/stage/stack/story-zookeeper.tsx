import { zooKeeperFooters, zooKeeperScenes } from "../../../picture/layouts/zookeeper-scenes.ts";
import { StoryStack } from "./story-stack.tsx";

export function StoryZooKeeper() {
  return <StoryStack sceneAt={zooKeeperScenes} rowsOf={zooKeeperFooters} />;
}
