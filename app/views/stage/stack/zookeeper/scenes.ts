/** ZooKeeper's scenes. A lesson can add what each client has listed, and who watches each znode. */
import { isDown } from "../../../../../engine/index.ts";
import { lessonHops, lessonOf, namesOf } from "../lesson/calls.ts";
import { type Lesson, ROW } from "../lesson/lesson.ts";
import { LESSON_WORDS } from "../lesson/messages.ts";
import { noteMarks, STAMP_ROOM } from "../lesson/notes.ts";
import type { Counts } from "../picture/layout.ts";
import type { Additions } from "../picture/scene-content.ts";
import { lockScenes, type SceneMaker } from "../replayed-scene.ts";
import { zooKeeperStack } from "./stack.ts";

const WATCHES: Additions = {
  cardFooter(scene, id, box) {
    const client = scene.view.lab?.clients.find((one) => one.id === id);
    if (!client?.listed || client.state === "done" || isDown(client.liveness)) return [];
    const wordings = LESSON_WORDS[scene.language.lang].list(namesOf(client.listed.first));
    return noteMarks(scene, { wordings, paint: "cause" }, box, 0);
  },
  keyFooter(scene, { is, id }, box) {
    const watchers = scene.model.keys.flatMap(({ watches, owner }) => (watches === id ? [owner] : []));
    if (is !== "key" || watchers.length === 0) return [];
    const wordings = LESSON_WORDS[scene.language.lang].watchers(namesOf(watchers), watchers.length);
    return noteMarks(scene, { wordings, glyph: "eye", paint: "cause" }, box, 0);
  },
};

export const zooKeeperFooters = ({ staging }: Pick<Lesson, "staging">): Pick<Counts, "footer" | "keyFooter"> =>
  staging.detail === "watches" ? { footer: ROW + STAMP_ROOM, keyFooter: ROW + 3 } : {};

export const zooKeeperScenes: SceneMaker = lockScenes(zooKeeperStack, (moment, cause, _width, lang) => {
  const lesson = lessonOf(moment, cause);
  return {
    options: {
      hops: lessonHops(lesson, cause, lang),
      ...(lesson.staging.detail === "watches" && { additions: WATCHES }),
    },
    footers: zooKeeperFooters(lesson),
  };
});
