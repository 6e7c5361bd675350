/** The faces of the store as a list. A store may have thousands of rows, so only those in sight get one. */
import { headingOf } from "../../faces/heading.ts";
import { leaseBar } from "../../faces/lease.ts";
import { type StatusFace, statusFace } from "../../faces/store-status.ts";
import type { Box } from "../../marks/geometry.ts";
import type { GlyphName } from "../../marks/glyphs.ts";
import {
  CARD_EDGE,
  type Face,
  type Figure,
  glyphAt,
  type Mark,
  type Paint,
  plate,
  type PlateLook,
  squareAt,
} from "../../marks/marks.ts";
import { PICTURE_MESSAGES } from "../../scene/messages.ts";
import { placeIn, row as inRow, sign, words } from "../../marks/pieces.ts";
import { boxAt } from "../../scene/routes.ts";
import type { SceneContent } from "../../scene-content.ts";
import type { Type } from "../../marks/text-fit.ts";
import { PANEL_RADIUS } from "./faces.ts";
import { type KeyList, type Row, type RowContent, rowContent } from "./rows.ts";
import type { TerminalScene } from "./scene.ts";

/** Its own marks are the heading's. */
export interface ListFace extends Face {
  readonly status: StatusFace;
  readonly menus: Box;
  readonly panel: Figure;
}

export interface RowFace extends Figure {
  readonly row: RowContent;
  readonly isMarked: boolean;
  readonly isChanged: boolean;
  /** Null for a row that is only a title. */
  readonly name: Figure | null;
  readonly facts: Face;
  /** The button that shows a row whole, if it is cut short. */
  readonly opener: Figure | null;
}

export const ROW_HEIGHT = 26;
/** Around the rows. */
export const LIST_PADDING = 4;
export const ROW_TYPE: Type = { size: 13 };

const MONO: Type = { ...ROW_TYPE, isMono: true };
const BOLD: Type = { ...ROW_TYPE, weight: 700 };
/** Before the key stands its sign. */
const INSET = { glyph: 17.6, left: 32, right: 8 };
const COLUMN_GAP = 8;
const OPENER = { side: 24, room: 22.4 };
const LEASE = { seconds: 41.6, wordsRoom: 70, bar: 8, gap: 4.8, padding: 6.4 };
/** The part of the heading's row that the title and a live run's tools take. */
const LIVE_HEAD_WIDTH = 290;
const GLYPHS: Partial<Record<Row["is"], GlyphName>> = { lease: "lease", watch: "eye", queue: "lock" };

export function listFace(scene: SceneContent & Pick<TerminalScene, "table">): ListFace {
  const { layout, model, hasControls } = scene;
  const head = layout.heads.store;
  const box = boxAt(layout.keys, 0);
  const title = scene.table?.title ?? model.store.title;
  const { marks, rest } = headingOf(scene, title, head);
  return {
    marks,
    menus: rest,
    status: statusFace(scene, hasControls ? head.width - LIVE_HEAD_WIDTH : rest.width),
    panel: { box, marks: [plate(box, { radius: PANEL_RADIUS, fill: "raised", edge: CARD_EDGE, shadow: "resting" })] },
  };
}

/** The box of a row while the list is scrolled to its top. */
export function rowBox({ layout }: SceneContent, place: number): Box {
  const { x, y, width } = boxAt(layout.keys, 0);
  return {
    x: x + LIST_PADDING,
    y: y + LIST_PADDING + place * ROW_HEIGHT,
    width: width - 2 * LIST_PADDING,
    height: ROW_HEIGHT,
  };
}

type Columns = Readonly<Record<"key" | "value" | "revision" | "lease" | "watchers", Box>>;

/** A narrow list has no revisions, a lease's seconds without its bar, and a watcher's eye without the name. */
function columnsOf(box: Box): Columns {
  const listWidth = box.width + 2 * LIST_PADDING;
  const revision = listWidth >= 400 ? 62 : 0;
  const lease = listWidth >= 570 ? 136 : 52;
  const watchers = listWidth >= 640 ? 84 : 22;
  const rest = box.width - INSET.left - INSET.right - revision - lease - watchers;
  const after = ({ x, width }: Box, own: number): Box => ({ ...box, x: x + width, width: own });
  const key = after({ ...box, width: INSET.left }, rest * 0.56);
  const value = after(key, rest * 0.44);
  const revisions = after(value, revision);
  const leases = after(revisions, lease);
  return { key, value, revision: revisions, lease: leases, watchers: after(leases, watchers) };
}

function lookOf({ is, holds }: Row, isChanged: boolean): PlateLook & { readonly ink: Paint } {
  const edge = { paint: "cause", width: 2 } as const;
  if (is === "hint" || is === "coming") return { edge: { ...edge, style: "dotted" }, ink: "cause" };
  if (is === "deleted") return { edge: { ...edge, paint: "danger" }, fill: "danger-wash", ink: "ink-2" };
  if (isChanged) return { edge, fill: "accent-wash", ink: "ink-2" };
  if (holds) return { fill: "keeping-wash", ink: "keeping-ink" };
  return { ink: is === "queue" ? "ink-2" : "ink-3" };
}

export function rowFace(scene: SceneContent, list: KeyList, listed: Row, place: number): RowFace {
  const { ruler, model, hasControls } = scene;
  const row = rowContent(listed, list, scene);
  const { is, id, name, value, whole } = row;
  const box = rowBox(scene, place);
  const columns = columnsOf(box);
  const y = box.y + box.height / 2;
  const isMarked = model.marks[is === "lease" ? "lease" : "key"].has(id);
  const isChanged = list.changed.has(id);
  const { ink, ...look } = lookOf(row, isChanged);
  const edge = isMarked ? ({ paint: "ink", width: 2.5, inset: 2 } as const) : look.edge;
  const marks = [
    ...(edge || look.fill ? [plate(box, { ...look, edge, radius: 9.6 })] : []),
    glyphAt(GLYPHS[is] ?? "key", { x: box.x + INSET.glyph, y }, 16, ink),
  ];
  const common = { row, box, isMarked, isChanged, part: ["row", name], marks } as const;
  if (is === "queue" || is === "hint") {
    const type: Type = { ...ROW_TYPE, weight: is === "queue" ? 650 : 400 };
    const title = words(ruler, name, type, ink, { room: box.width - INSET.left - INSET.right });
    return { ...common, name: null, facts: { marks: placeIn(title, columns.key, "start") }, opener: null };
  }
  const nameRoom = columns.key.width - COLUMN_GAP;
  const valueRoom = columns.value.width - COLUMN_GAP;
  const isCut =
    ruler.widthOf(name, MONO) > nameRoom || ruler.widthOf(value, MONO) > valueRoom || whole.length > value.length;
  const hasOpener = hasControls && is === "key" && isCut;
  const opener = { x: columns.revision.x - OPENER.side / 2 - 1.6, y };
  const shownValue = words(ruler, value, MONO, "ink-2", { room: valueRoom - (hasOpener ? OPENER.room : 0) });
  const shownName = words(ruler, name, MONO, "ink", { room: nameRoom, isKey: true, isStruck: is === "deleted" });
  return {
    ...common,
    name: { box: columns.key, marks: placeIn(shownName, columns.key, "start") },
    facts: { marks: [...placeIn(shownValue, columns.value, "start"), ...factsOf(scene, row, columns, ink)] },
    opener: hasOpener
      ? { box: squareAt(opener, OPENER.side), marks: [glyphAt("search", opener, ROW_TYPE.size, "cause")] }
      : null,
  };
}

function factsOf(scene: SceneContent, row: RowContent, columns: Columns, ink: Paint): readonly Mark[] {
  const { ruler, language } = scene;
  const { revision, watchers } = row;
  const revisionText =
    revision && columns.revision.width > 0 ? PICTURE_MESSAGES[language.lang].shortRevision(revision) : "";
  const room = columns.watchers.width - ROW_TYPE.size - LEASE.gap;
  const eye = inRow(
    LEASE.gap,
    sign("eye", ROW_TYPE.size, ink),
    room > 20 && words(ruler, watchers, ROW_TYPE, ink, { room }),
  );
  return [
    ...placeIn(words(ruler, revisionText, ROW_TYPE, ink), columns.revision, "start"),
    ...leaseOf(scene, row, columns.lease),
    ...placeIn(watchers !== "" && eye, columns.watchers, "start"),
  ];
}

function leaseOf({ ruler, view }: SceneContent, row: RowContent, column: Box): readonly Mark[] {
  if (row.lease === null) return [];
  const hasBar = column.width > 100;
  const box = { ...column, width: column.width - LEASE.padding };
  const left = words(ruler, ruler.fit(row.left, BOLD, hasBar ? LEASE.wordsRoom : column.width), BOLD, "ink");
  const width = box.width - LEASE.gap - Math.max(LEASE.seconds, left.width);
  const bar = { x: box.x, y: box.y + (box.height - LEASE.bar) / 2, width, height: LEASE.bar };
  return [...(hasBar ? leaseBar(row, bar, view.at, row.holds) : []), ...placeIn(left, box, "end")];
}
