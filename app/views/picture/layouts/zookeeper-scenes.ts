/** ZooKeeper's scenes. A lesson can add what each client has listed, and who watches each znode. */
import { isDown, type ProcessId } from "../../../../engine/index.ts";
import type { Details } from "./folded/details.ts";
import { lockScenes } from "./folded/lock-scenes.ts";
import { lessonHops, namesOf } from "./lesson/calls.ts";
import { type Lesson, lessonOf, ROW } from "./lesson/lesson.ts";
import { LESSON_WORDS } from "./lesson/messages.ts";
import { type Note, noteMarks, STAMP_ROOM } from "./lesson/notes.ts";
import type { Counts } from "../scene/layout.ts";
import type { Additions, SceneContent } from "../scene-content.ts";
import type { SceneMaker } from "../replayed-scene.ts";
import { zooKeeperStack } from "../systems/zookeeper/stack.ts";

function listNotes({ view, language }: SceneContent, id: ProcessId): Note[] {
  const client = view.lab?.clients.find((one) => one.id === id);
  if (!client?.listed || client.state === "done" || isDown(client.liveness)) return [];
  return [{ wordings: LESSON_WORDS[language.lang].list(namesOf(client.listed.first)), paint: "cause" }];
}

/** A znode's name ends with ten digits, of which only the last ones differ. */
export const ZOOKEEPER_DETAILS: Details = {
  numberOf: (_, { order }) => ({ label: ["lock_…00", "…00"], text: String(order), isSuffix: true }),
  cardNotes: listNotes,
};

const WATCHES: Additions = {
  cardFooter: (scene, id, box) =>
    box.height === 0 ? [] : listNotes(scene, id).flatMap((note) => noteMarks(scene, note, box, 0)),
  keyFooter(scene, { is, id }, box) {
    const watchers = scene.model.keys.flatMap(({ watches, owner }) => (watches === id ? [owner] : []));
    if (box.height === 0 || is !== "key" || watchers.length === 0) return [];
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
    details: ZOOKEEPER_DETAILS,
  };
});
