/** The scenes of a lock on etcd, with what a lesson adds to them. */
import { etcdStack } from "../etcd/stack.ts";
import { lockScenes, type SceneMaker } from "../replayed-scene.ts";
import { additionsOf, lessonFooters } from "./additions.ts";
import { lessonHops, lessonOf } from "./calls.ts";

export const etcdLockScenes: SceneMaker = lockScenes(etcdStack, (moment, cause, width, lang) => {
  const lesson = lessonOf(moment, cause);
  return {
    options: { hops: lessonHops(lesson, cause, lang), additions: additionsOf(lesson) },
    footers: lessonFooters(lesson, width),
  };
});
