import { lessonFooters } from "../../../picture/layouts/lesson/additions.ts";
import { etcdLockScenes } from "../../../picture/layouts/folded/etcd-scenes.ts";
import { StoryStack } from "./story-stack.tsx";

export function StoryEtcd() {
  return <StoryStack sceneAt={etcdLockScenes} rowsOf={lessonFooters} />;
}
