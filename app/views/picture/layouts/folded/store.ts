/** The keys of the folded picture. They do not slide towards a bay: each stands under its owner, and the green frame moves. */
import type { LabView } from "../../../../../engine/index.ts";
import { termsOf } from "../../../stage/lock/terms.ts";
import type { KeyContent } from "../../model/content.ts";
import { comparisonMarks } from "../../faces/comparison.ts";
import { KEY_RADIUS } from "../../faces/key.ts";
import type { StoreFace } from "../../faces/store.ts";
import type { Box } from "../../marks/geometry.ts";
import { type Mark, plate, VACANT_EDGE } from "../../marks/marks.ts";
import { PICTURE_MESSAGES } from "../../scene/messages.ts";
import { placeIn, row } from "../../marks/pieces.ts";
import { boxAt } from "../../scene/routes.ts";
import type { SceneContent } from "../../scene-content.ts";
import type { Details } from "./details.ts";
import { foldedKey } from "./key.ts";
import { say, typeOf } from "./lettering.ts";
import { FOLDED_WORDS } from "./messages.ts";
import { watchArrow, watcherTag } from "./watches.ts";

export interface KeyPlaces {
  readonly keys: readonly KeyContent[];
  /** One for each key, followed by those that are free. */
  readonly boxes: readonly Box[];
  /** The columns of the clients that have no key, by the place of their cards. Empty if keys stand in queue order. */
  readonly free: ReadonlyMap<number, Box>;
  /** The room beside a lock's only key, if something stands there. */
  readonly beside: Box | null;
}

/** The part of the row that a lock's only key takes, alone and beside a transaction. */
const ONLY_KEY = { alone: 0.36, beside: 0.3, least: { alone: 240, beside: 92 } };

export function keyPlaces({ layout, store, keys, cards, additions }: SceneContent): KeyPlaces {
  if (store.form === "single") {
    const first = boxAt(layout.keys, 0);
    const whole = layout.width - 2 * first.x;
    const kind = additions?.besideKey || store.comparison ? "beside" : "alone";
    const width = Math.max(ONLY_KEY.least[kind], ONLY_KEY[kind] * whole);
    const gap = layout.isPhone ? 6 : 24;
    const beside = kind === "beside" ? { ...first, x: first.x + width + gap, width: whole - width - gap } : null;
    const box = { ...first, x: beside ? first.x : (layout.width - width) / 2, width };
    return { keys: keys.slice(0, 1), boxes: [box], free: new Map(), beside };
  }
  const columns = keys.map(({ owner }) => cards.findIndex(({ id }) => id === owner));
  // An orphan or a foreign key has no column, so then all stand in the order of the queue.
  const isByOwner =
    !columns.includes(-1) && new Set(columns).size === columns.length && keys.length >= store.keys.length;
  if (!isByOwner) return { keys, boxes: layout.keys, free: new Map(), beside: null };
  const free = new Map([...layout.keys.entries()].filter(([place]) => !columns.includes(place)));
  return { keys, boxes: [...columns.map((place) => boxAt(layout.keys, place)), ...free.values()], free, beside: null };
}

export function foldedStore(scene: SceneContent, lab: LabView, places: KeyPlaces, details: Details): StoreFace {
  const { keys, boxes, beside } = places;
  const { store, model, layout, language } = scene;
  const hidden = store.keys.filter((key) => !keys.includes(key)).length;
  const more = hidden > 0 &&
    store.form !== "single" && [`+${hidden} ${PICTURE_MESSAGES[language.lang].more}`, `+${hidden}`];
  const moreBox = boxAt(boxes, Infinity);
  const head = layout.heads.store;
  const title = say(scene, [model.store.title, ""], typeOf(16, 700), "ink", head.width);
  const status = say(
    scene,
    [...model.store.status, ""],
    typeOf(14),
    model.store.isBehind ? "danger-ink" : "ink-3",
    head.width - title.width - 10,
  );
  return {
    marks: placeIn(row(10, title, title.width > 0 && status), head, "start"),
    status: { text: "", paint: "ink-3", width: 0, marks: [] },
    solids: [...boxes.slice(0, keys.length), ...(beside ? [beside] : [])],
    bay: null,
    between: {
      marks: [
        ...goneKeys(scene, lab, places),
        ...watchMarks(scene, places, details),
        ...(store.form === "single" ? aroundOnlyKey(scene, places) : []),
        ...placeIn(more && say(scene, more, typeOf(17, 700), "ink-2", moreBox.width), moreBox),
      ],
    },
    keys: keys.map((key, i) => foldedKey(scene, key, boxAt(boxes, i), details)),
    more: null,
  };
}

/** Free places are not drawn, except under a client whose key was taken from it. */
function goneKeys(scene: SceneContent, lab: LabView, { free }: KeyPlaces): Mark[] {
  const { lang } = scene.language;
  return [...free].flatMap(([place, box]) => {
    const card = scene.cards[place];
    const client = lab.clients.find(({ id }) => id === card?.id);
    if (card === undefined || (client?.loss?.ending !== "expired" && !(card.hasPadlock && card.card.isTrue === false)))
      return [];
    const type = typeOf(Math.min(box.height / 4.5, box.width / 10), 650);
    const text = say(
      scene,
      FOLDED_WORDS[lang].gone(card.name, termsOf(lab, lang).entry),
      type,
      "danger-ink",
      box.width - 12,
    );
    return [
      plate(box, { radius: KEY_RADIUS, edge: { paint: "danger", width: 2, style: "dotted" } }),
      ...placeIn(text, box),
    ];
  });
}

function watchMarks(scene: SceneContent, { keys, boxes, free }: KeyPlaces, details: Details): Mark[] {
  const ofWaiters = keys.flatMap(({ watches, is }, i) => {
    const target = keys.findIndex(({ id }) => id === watches);
    return target < 0 || is !== "key" ? [] : watchArrow(scene, boxAt(boxes, i), boxAt(boxes, target));
  });
  const ofObservers = [...free].flatMap(([place, column]) => {
    const name = scene.cards[place]?.name ?? "";
    const watched = keys.flatMap((key, i) => (details.watchersOf?.(scene, key).includes(name) ? boxAt(boxes, i) : []));
    if (watched.length === 0) return [];
    const tag = watcherTag(scene, name, column);
    return [...watched.flatMap((box) => watchArrow(scene, tag.box, box)), ...tag.marks];
  });
  return [...ofWaiters, ...ofObservers];
}

function aroundOnlyKey(scene: SceneContent, { keys, boxes, beside }: KeyPlaces): readonly Mark[] {
  const { additions, store, language } = scene;
  const box = boxAt(boxes, 0);
  const vacant = keys.length === 0 ? [plate(box, { radius: KEY_RADIUS, edge: VACANT_EDGE })] : [];
  if (beside && additions?.besideKey) return [...vacant, ...additions.besideKey(scene, beside)];
  const absent =
    keys.length === 0 && say(scene, FOLDED_WORDS[language.lang].absent, typeOf(17), "ink-2", box.width - 8);
  return [
    ...vacant,
    ...placeIn(absent, box),
    ...(beside && store.comparison ? comparisonMarks(scene, store.comparison, beside) : []),
  ];
}
