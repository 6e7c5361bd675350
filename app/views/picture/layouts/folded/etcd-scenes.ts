/** The scenes of a lock on etcd, with what a lesson adds to them. */
import { watcherNames } from "../../../../shared/view/watchers.ts";
import { etcdStack } from "../../systems/etcd/stack.ts";
import type { Details } from "./details.ts";
import { lockScenes } from "./lock-scenes.ts";
import { FOLDED_WORDS } from "./messages.ts";
import type { SceneMaker } from "../../replayed-scene.ts";
import { additionsOf, applies, clientNote, keyNotes, lessonFooters } from "../lesson/additions.ts";
import { lessonHops } from "../lesson/calls.ts";
import { type Lesson, lessonOf } from "../lesson/lesson.ts";

export const etcdLockScenes: SceneMaker = lockScenes(etcdStack, (moment, cause, width, lang) => {
  const lesson = lessonOf(moment, cause);
  return {
    options: { hops: lessonHops(lesson, cause, lang), additions: additionsOf(lesson) },
    footers: lessonFooters(lesson, width),
    details: etcdDetails(lesson),
  };
});

function etcdDetails(lesson: Lesson): Details {
  return {
    numberOf: ({ store, language }, { order }) =>
      store.form === "list" ? null : { label: FOLDED_WORDS[language.lang].revision, text: String(order) },
    cardNotes(scene, id) {
      const program = lesson.replay.programs.find((one) => one.id === id);
      const client = scene.view.lab?.clients.find((one) => one.id === id);
      const note = lesson.staging.detail && program && client && clientNote(lesson, scene, client, program);
      return note ? [note] : [];
    },
    nameOf: (scene, key) => (scene.store.form === "list" && keyNotes(lesson, scene, key).name) || null,
    keyNotes(scene, key) {
      const { ending, renewal } = keyNotes(lesson, scene, key);
      return [ending, renewal].filter(applies);
    },
    watchersOf: ({ view }, { is, id }) => (is === "key" ? watcherNames(view, id) : []),
  };
}
