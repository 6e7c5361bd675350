/** One moment of the whole stack in one layout: all that the picture draws, as plain data. */
import { type LabView, type Micros, type ProcessId, SECOND } from "../../../../../engine/index.ts";
import type { Language } from "../../../../i18n/language.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { hasLock } from "../../lock/card-model.ts";
import type { Chain } from "../chain.ts";
import { withCards } from "../client-model.ts";
import type { Hop } from "../hops.ts";
import type { StackModel } from "../stack-model.ts";
import { type CardFace, cardFaces } from "./card-faces.ts";
import { type LogFace, logFaces } from "./cell-faces.ts";
import type { Counts, Layout } from "./layout.ts";
import { type LinkFace, linkFaces, wireFaces } from "./link-faces.ts";
import { type MemberFace, memberFaces } from "./member-faces.ts";
import { type KeyFace, type StoreFace, storeFace } from "./store-face.ts";

export interface SceneOptions {
  /** The cause that is strong. Null for none, also if the model has one. */
  readonly chain: Chain | null;
  /** The hops that are seen to travel. */
  readonly hops: readonly Hop[];
  /** The index in the log's first column. Default: the log ends in the last column. */
  readonly first?: number;
  readonly pointed?: ProcessId | null;
  /** The counter's card lies over the lanes. */
  readonly isRaftCovered?: boolean;
}

export interface Scene {
  readonly view: Mirror;
  readonly model: StackModel;
  readonly layout: Layout;
  readonly language: Language;
  readonly chain: Chain | null;
  readonly hops: readonly Hop[];
  readonly first: number;
  readonly members: readonly MemberFace[];
  readonly logs: readonly LogFace[];
  readonly links: readonly LinkFace[];
  readonly wires: readonly LinkFace[];
  /** In their places. The other clients have tiles, in the last place. */
  readonly cards: readonly CardFace[];
  readonly tiles: readonly CardFace[];
  readonly store: StoreFace;
  /** In their places. The last place counts the other keys. */
  readonly keys: readonly KeyFace[];
  /** Two believers are no fault of Raft's, so it steps back when they appear. */
  readonly isRaftFaded: boolean;
  readonly isRaftCovered: boolean;
}

const FADE_LASTS: Micros = 2 * SECOND;

export function countsOf({ memberIds }: Mirror, lab: LabView): Counts {
  const clients = lab.clients.length;
  return { members: Math.max(1, memberIds.length), clients, keys: clients, hasLongNames: !hasLock(lab) };
}

export function sceneOf(
  { view, model, layout, language }: Pick<Scene, "view" | "model" | "layout" | "language">,
  lab: LabView,
  { chain, hops, first: wanted, pointed = null, isRaftCovered = false }: SceneOptions,
): Scene {
  const first = firstOf(view, layout.log.columns, hops, wanted);
  const members = memberFaces(view, chain, language.lang);
  const clients = cardFaces(view, lab, model.cards, language.lang);
  const cards = withCards(clients, layout.cards.length, model.marks.client);
  const store = storeFace(view, lab, model, language);
  const overlap = lab.overlaps.findLast(({ to }) => to === null);
  const ids = cards.map(({ id }) => id);
  return {
    view,
    model,
    layout,
    language,
    chain,
    hops,
    first,
    members,
    logs: logFaces(view, first, layout.log.columns, language),
    links: linkFaces(view, members, hops, layout, pointed),
    wires: wireFaces(view, ids, layout),
    cards,
    tiles: clients.filter((client) => !cards.includes(client)),
    store,
    keys: shownKeys(store.keys, layout.keys.length, model.marks.key),
    isRaftCovered,
    isRaftFaded: view.at < (overlap?.from ?? -Infinity) + FADE_LASTS && chain === null && view.cuts.size === 0,
  };
}

/** A window at the log's end makes room for an entry that is on its way there. */
function firstOf({ members }: Mirror, columns: number, hops: readonly Hop[], wanted: number | undefined): number {
  const last = Math.max(0, ...Array.from(members.values(), ({ lastIndex }) => lastIndex));
  if (wanted !== undefined && wanted + columns <= last) return wanted;
  const coming = hops.map(({ to }) => (to.is === "cell" ? to.index : 0));
  return Math.max(columns, last, ...coming) - columns + 1;
}

/** A followed key takes the last place before the count, if it is further back. */
function shownKeys(keys: readonly KeyFace[], places: number, marked: ReadonlySet<string>): readonly KeyFace[] {
  if (keys.length <= places) return keys;
  const last = Math.max(
    places - 2,
    keys.findIndex(({ id }) => marked.has(id)),
  );
  return keys.filter((_, i) => i < places - 2 || i === last);
}
