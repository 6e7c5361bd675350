/** The scenes of a lock on etcd, with what a lesson adds to them. */
import type { Lang } from "../../../../i18n/lang.ts";
import { etcdStack } from "../etcd/stack.ts";
import type { Hop } from "../hops.ts";
import { lockScenes, type ReplayedCause, type ReplayMoment, type SceneMaker } from "../replayed-scene.ts";
import { additionsOf, lessonFooters } from "./additions.ts";
import { callHops } from "./calls.ts";
import type { Lesson } from "./lesson.ts";

export const lessonOf = ({ replay, staging = {}, at }: ReplayMoment, { since }: ReplayedCause): Lesson => ({
  replay,
  staging,
  at,
  since,
});

/** While Raft is dimmed, the clients' calls travel in the place of its messages. */
export function lessonHops(lesson: Lesson, { options, incident, travels }: ReplayedCause, lang: Lang): readonly Hop[] {
  return options.isRaftFaded && incident === null ? callHops(lesson, travels, lang) : options.hops;
}

export const etcdLockScenes: SceneMaker = lockScenes(etcdStack, (moment, cause, width, lang) => {
  const lesson = lessonOf(moment, cause);
  return {
    options: { hops: lessonHops(lesson, cause, lang), additions: additionsOf(lesson) },
    footers: lessonFooters(lesson, width),
  };
});
