/** Every member's own value of each key, side by side. A challenge may ask the player to make them differ. */
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { clamp } from "../../marks/geometry.ts";
import { storeOf } from "../../systems/etcd/member-store.ts";
import { type Mark, plate } from "../../marks/marks.ts";
import { placeIn } from "../../marks/pieces.ts";
import type { SceneContent } from "../../scene-content.ts";
import { LESSON_WORDS } from "./messages.ts";
import { FIRST_REVISION, type Grid, gridOf, type StoreTable } from "./revision-grid.ts";

const KEYS_MAX = 3;
const NAME_WIDTH = 70;

/** Null for a store that the list of keys shows better: one with a lease, or with many keys. */
export function memberValues(view: Mirror): StoreTable | null {
  const keys = [...(view.etcd?.keys.keys() ?? [])].sort();
  if (view.etcd?.leases.size !== 0 || keys.length > KEYS_MAX) return null;
  const gridIn = (scene: SceneContent): Grid =>
    gridOf(scene, view.memberIds.length, clamp(keys.length, 1, KEYS_MAX) + 2, NAME_WIDTH);
  return {
    faceOf: (scene) => valuesFace(gridIn(scene), keys),
    // The way to the store starts in the log of the member whose store is shown.
    columnOf: (scene) =>
      gridIn(scene).columnAt(FIRST_REVISION + view.memberIds.findIndex((id) => id === scene.model.store.member)),
  };
}

function valuesFace({ scene, rowAt, cellAt, say, nameWidth }: Grid, keys: readonly string[]) {
  const { view, language } = scene;
  const messages = LESSON_WORDS[language.lang];
  const revisionRow = keys.length + 1;
  const columns = view.memberIds.flatMap((id, i): Mark[] => {
    const { revision, keys: own } = storeOf(view, id).etcd;
    const isBehind = revision < (view.etcd?.revision ?? 0);
    // The grid counts its columns as revisions.
    const boxAt = (place: number) => cellAt(place, FIRST_REVISION + i);
    const values = keys.flatMap((key, place) => {
      const change = own.get(key)?.changes.at(-1);
      const isOld = change?.revision !== view.etcd?.keys.get(key)?.changes.at(-1)?.revision;
      const box = boxAt(place + 1);
      const value = say(
        [change?.type === "put" ? change.value : "–"],
        box.width - 6,
        isOld ? "danger-ink" : "ink",
        true,
      );
      const edge = { paint: isOld ? "danger" : "accent", width: 1.5 } as const;
      return [plate(box, { radius: 6, fill: isOld ? "raised" : "accent-wash", edge }), ...placeIn(value, box)];
    });
    return [
      ...placeIn(say([scene.model.nameOf(id)], Infinity, "ink", true), boxAt(0)),
      ...values,
      ...placeIn(say([String(revision)], Infinity, isBehind ? "danger-ink" : "ink-2"), boxAt(revisionRow)),
    ];
  });
  const names = [...keys, messages.revision].flatMap((name, i) =>
    placeIn(say([name], nameWidth, "ink"), rowAt(i + 1), "start"),
  );
  return { part: ["table", "members"], title: messages.eachStore, marks: [...names, ...columns] } as const;
}
