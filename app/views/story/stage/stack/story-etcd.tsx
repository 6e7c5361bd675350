import { lessonFooters } from "../../../stage/stack/lesson/additions.ts";
import { etcdLockScenes } from "../../../stage/stack/folded/etcd-scenes.ts";
import { StoryStack } from "./story-stack.tsx";

export function StoryEtcd() {
  return <StoryStack sceneAt={etcdLockScenes} rowsOf={lessonFooters} />;
}
