/** One member's store. The keys slide towards a bay, and the key in the bay holds the lock. */
import type { Box } from "../marks/geometry.ts";
import { type Face, type Figure, glyphAt, type LineMark, type Mark, plate, VACANT_EDGE } from "../marks/marks.ts";
import { PICTURE_MESSAGES } from "../scene/messages.ts";
import { column, type Piece, place, placeIn, row, sign, words } from "../marks/pieces.ts";
import { applyOf, boxAt } from "../scene/routes.ts";
import type { SceneContent } from "../scene-content.ts";
import type { Type } from "../marks/text-fit.ts";
import { comparisonMarks } from "./comparison.ts";
import { headingOf, MENU_ARROW, REMARK } from "./heading.ts";
import { KEY_RADIUS, type KeyFace, keyFace } from "./key.ts";
import { type StatusFace, statusFace } from "./store-status.ts";

/** Its own marks are the heading's. */
export interface StoreFace extends Face {
  readonly status: StatusFace;
  /** The boxes that nothing may cover. */
  readonly solids: readonly Box[];
  readonly bay: Figure | null;
  /** What stands in the free places, and between the keys. */
  readonly between: Face;
  readonly keys: readonly KeyFace[];
  /** It counts the keys that have no place. */
  readonly more: (Figure & { readonly count: number }) | null;
}

const ROOMY_BAY_FROM = 170;
/** The bay's tab reaches this far down behind its key. `frame` is what its padlock and padding take. */
const TAB = { tuck: 12.8, radius: 9.6, frame: 32, widthMin: 18 };
const REMARKS_APART = 14;
const WATCH_GLYPH = 19.2;
const LEASE_WIDTH = 84;

export function storeFace(scene: SceneContent): StoreFace {
  const { layout, language, store, keys, model, ruler } = scene;
  const messages = PICTURE_MESSAGES[language.lang];
  const head = layout.heads.store;
  const heading = headingOf(scene, model.store.title, head);

  const marked = keys.find(({ id }) => model.marks.key.has(id));
  // The remark stands above the second place, whichever key is followed, so it names that key.
  const origin =
    marked?.entry === undefined || !model.lanes.indexLabel ? null : messages.origin(marked.name, marked.entry);
  const about = origin === null ? store.about : [...origin, ""];
  const aboutType: Type = origin === null ? REMARK : { ...REMARK, weight: 650 };
  // A deleted key keeps its place for a while, so the bay goes to meet the next one.
  const firstKey = keys.findIndex(({ is }) => is === "key");
  const bayPlace = Math.max(0, firstKey);
  const aboutX = Math.max(boxAt(layout.keys, bayPlace + 1).x, heading.rest.x);
  const room = layout.width - aboutX - MENU_ARROW - REMARKS_APART;
  // The status leaves room for the shortest remark.
  const status = statusFace(scene, room - ruler.roomFor(about.at(-2) ?? "", REMARK));
  const remark = ruler.fit(about, aboutType, room - ruler.roomFor(status.text, REMARK));
  const remarkPiece = words(ruler, remark, aboutType, origin === null ? "ink-3" : "ink");

  const count = store.keys.filter((key) => !keys.includes(key)).length;
  return {
    marks: [...heading.marks, ...placeIn(remarkPiece, { ...head, x: aboutX }, "start")],
    status,
    solids: [...layout.keys.slice(0, keys.length), { ...head, x: layout.width - status.width, width: status.width }],
    bay: store.form === "list" ? null : bayFace(scene, bayPlace, heading.box.x + heading.box.width),
    between: { marks: [...(count === 0 ? freePlacesOf(scene) : []), ...watchesOf(scene)] },
    keys: keys.map((key, i) =>
      keyFace(
        scene,
        key,
        boxAt(layout.keys, i),
        model.marks[key.is === "lease" ? "lease" : "key"].has(key.id),
        scene.additions && {
          height: layout.keyFooter,
          marksIn: (box) => scene.additions?.keyFooter(scene, key, box) ?? [],
        },
      ),
    ),
    more: count === 0 ? null : { count, ...moreFace(scene, count, boxAt(layout.keys, keys.length)) },
  };
}

/** The tab stands at the bay's right, beside the heading. */
function bayFace({ layout, store, keys, ruler }: SceneContent, keyPlace: number, headingEnd: number): Figure {
  const box = boxAt(layout.keys, keyPlace);
  const isRoomy = box.width >= ROOMY_BAY_FROM;
  const rim = isRoomy ? 5 : 3.5;
  const isHeld = keys[keyPlace]?.holds === true;
  const outer = { x: box.x - rim, y: box.y - rim, width: box.width + 2 * rim, height: box.height + 2 * rim };
  const marks = [
    plate(outer, { radius: KEY_RADIUS + rim, fill: isHeld ? "keeping" : "line-strong" }),
    plate(box, { radius: KEY_RADIUS, fill: "paper" }),
  ];
  const room = box.x + box.width + rim - Math.max(box.x, headingEnd) - 6;
  if (!isHeld || room < TAB.widthMin) return { box, marks };
  const text = ruler.fit(store.holder, { size: 13, weight: 700 }, room - TAB.frame);
  const type = ruler.shrink(text, { size: isRoomy ? 15 : 13, weight: 700 }, room - TAB.frame - 6);
  const { size } = type;
  const content = row(0.25 * size, sign("lock", size, "on-strong"), words(ruler, text, type, "on-strong"));
  const width = content.width + 2 * size * (text === "" ? 0.2 : 0.45);
  const above = 1.6 * size + rim;
  const tab = { x: outer.x + outer.width - width, y: box.y - above, width, height: above + TAB.tuck };
  return {
    box,
    marks: [
      ...marks,
      plate(tab, { radius: [TAB.radius, TAB.radius, 0, 0], fill: "keeping" }),
      ...place(content, { x: tab.x + width / 2, y: tab.y + (above - rim / 2) / 2 }, "middle"),
    ],
  };
}

/** A lock with one key has no queue, so the places of a queue say who watches that key. */
function freePlacesOf(scene: SceneContent): readonly Mark[] {
  const { layout, store, keys, ruler } = scene;
  const vacant = (box: Box): Mark => plate(box, { radius: KEY_RADIUS, edge: VACANT_EDGE });
  if (store.form !== "single" || keys.length > 1)
    return scene.hidesFreePlaces ? [] : layout.keys.slice(keys.length).map(vacant);
  const second = boxAt(layout.keys, 1);
  const rest = { ...second, width: layout.width - second.x };
  const room = rest.width - 20;
  const watchers = column(4, words(ruler, store.watchers, REMARK, "ink-3", { room, lines: 2 }), leasesOf(scene, room));
  const usual = store.comparison
    ? comparisonMarks(scene, store.comparison, rest)
    : [vacant(rest), ...placeIn(watchers, rest)];
  return [...layout.keys.slice(keys.length, 1).map(vacant), ...(scene.additions?.besideKey?.(scene, rest) ?? usual)];
}

/** The waiting clients' leases in one row. Those that have no room are counted. */
export function leasesOf({ store: { leases }, ruler, language }: SceneContent, room: number): Piece | null {
  if (leases.length === 0) return null;
  const say = (text: string): Piece => words(ruler, text, { size: 13 }, "ink-2");
  const count = leases.length * LEASE_WIDTH <= room ? leases.length : Math.floor(room / LEASE_WIDTH - 0.5);
  const shown = leases
    .slice(0, count)
    .map(({ letter, left }) => row(2, sign("lease", 13, "ink-2"), say(`${letter} ${left.at(-1)}`)));
  const all = row(8, ...shown, count < leases.length && say(`+${leases.length - count}`));
  return row(8, say(ruler.fit(PICTURE_MESSAGES[language.lang].keylessLeases, { size: 13 }, room - all.width - 8)), all);
}

/** An arrow points from each key to the one that its owner watches. */
function watchesOf({ layout, keys }: SceneContent): readonly Mark[] {
  return keys.flatMap(({ watches }, i) => {
    if (i === 0 || watches !== keys[i - 1]?.id) return [];
    const { x, y, height } = boxAt(layout.keys, i);
    // The bay's rim takes a part of the first gap.
    return glyphAt("left", { x: x - layout.keyGap / 2 + (i === 1 ? 2 : 0), y: y + height / 2 }, WATCH_GLYPH, "ink-3");
  });
}

function moreFace({ ruler, language }: SceneContent, count: number, box: Box): Figure {
  const lines = column(
    0,
    words(ruler, `+${count}`, { size: 20, weight: 700 }, "ink"),
    words(ruler, PICTURE_MESSAGES[language.lang].more, { size: 13 }, "ink-2"),
  );
  const edge = { paint: "line", width: 1.5 } as const;
  return { box, marks: [plate(box, { radius: KEY_RADIUS, fill: "sunk", edge }), ...placeIn(lines, box)] };
}

/** A line joins each followed key to the entry that made it. */
export function originsFace({ keys, model, layout, first, view }: SceneContent): Face {
  const lane = view.memberIds.findIndex((id) => id === model.store.member);
  const marks = keys.flatMap(({ id, entry = 0 }, i): LineMark | [] => {
    const isShown = model.marks.key.has(id) && lane >= 0 && entry >= first && entry < first + layout.log.columns;
    return isShown ? { is: "line", path: applyOf(layout, lane, entry - first, i), paint: "ink", width: 2 } : [];
  });
  return { marks };
}
