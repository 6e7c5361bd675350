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
import type { Box } from "./geometry.ts";
import type { Counts, Layout } from "./layout.ts";
import { type LinkFace, linkFaces, wireFaces } from "./link-faces.ts";
import { type MemberFace, memberFaces } from "./member-faces.ts";
import { boxAt } from "./routes.ts";
import { type KeyFace, type StoreFace, storeFace } from "./store-face.ts";

export interface SceneOptions {
  /** The cause that is strong. Null for none, also if the model has one. */
  readonly chain: Chain | null;
  /** The hops that are seen to travel. */
  readonly hops: readonly Hop[];
  /** The index in the log's first column. Default: the log ends in the last column. */
  readonly first?: number;
  /** The time with its fraction, which places the tokens of a beat. Default: the view's. */
  readonly clock?: number;
  readonly pointed?: ProcessId | null;
  /** The log keeps a column free. */
  readonly expectsEntry?: boolean;
  /** The counter's card, or an enlarged terminal, lies over the lanes. */
  readonly isRaftCovered?: boolean;
}

export interface Scene {
  readonly view: Mirror;
  readonly model: StackModel;
  readonly layout: Layout;
  readonly language: Language;
  readonly chain: Chain | null;
  readonly hops: readonly Hop[];
  readonly clock: number;
  readonly first: number;
  readonly members: readonly MemberFace[];
  readonly logs: readonly LogFace[];
  readonly links: readonly LinkFace[];
  readonly wires: readonly LinkFace[];
  /** Where each client's messages start. */
  readonly places: ReadonlyMap<ProcessId, Box>;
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
  // A client that has left a key behind has two.
  const keys = Math.max(clients, lab.queue.length);
  return { members: Math.max(1, memberIds.length), clients, keys, hasLongNames: !hasLock(lab) };
}

export type Moment = Pick<Scene, "view" | "model" | "layout" | "language">;

export function sceneOf(moment: Moment, lab: LabView, options: SceneOptions): Scene {
  const { view, model, layout, language } = moment;
  const clients = cardFaces(view, lab, model.cards, language.lang);
  const cards = withCards(clients, layout.cards.length, model.marks.client);
  const tiles = clients.filter((client) => !cards.includes(client));
  const places = [...cards, ...tiles].map(({ id }, place) => [id, boxAt(layout.cards, place)] as const);
  const store = storeFace(view, lab, model, language);
  const overlap = lab.overlaps.findLast(({ to }) => to === null);
  return {
    ...raftSceneOf(moment, options),
    places: new Map(places),
    wires: wireFaces(view, new Map(places.slice(0, cards.length)), layout),
    cards,
    tiles,
    store,
    keys: shownKeys(store.keys, layout.keys.length, model.marks.key),
    isRaftFaded: view.at < (overlap?.from ?? -Infinity) + FADE_LASTS && options.chain === null && view.cuts.size === 0,
  };
}

/** The members and their logs, without any client or key. */
export function raftSceneOf(moment: Moment, options: SceneOptions): Scene {
  const { view, layout, language } = moment;
  const { chain, hops, pointed = null, isRaftCovered = false } = options;
  const first = firstOf(view, layout.log.columns, options);
  const members = memberFaces(view, chain, language.lang);
  return {
    ...moment,
    chain,
    hops,
    clock: options.clock ?? view.at,
    first,
    members,
    logs: logFaces(view, first, layout.log.columns, language),
    links: linkFaces(view, members, hops, layout, pointed),
    places: new Map(),
    wires: [],
    cards: [],
    tiles: [],
    store: { form: "plain", keys: [], holder: [], about: [], watchers: "", comparison: null },
    keys: [],
    isRaftCovered,
    isRaftFaded: false,
  };
}

/** A window at the log's end makes room for an entry that is on its way there. */
function firstOf({ members }: Mirror, columns: number, { hops, first: wanted, expectsEntry }: SceneOptions): number {
  const last = Math.max(0, ...Array.from(members.values(), ({ lastIndex }) => lastIndex));
  if (wanted !== undefined && wanted + columns <= last) return wanted;
  const coming = hops.map(({ to }) => (to.is === "cell" ? to.index : 0));
  return Math.max(columns, expectsEntry ? last + 1 : last, ...coming) - columns + 1;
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
