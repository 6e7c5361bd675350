/** What the picture has to say at one moment, with several wordings for each text. `scene.ts` turns it into faces. */
import { type LabView, type Micros, type ProcessId, SECOND } from "../../../engine/index.ts";
import type { PartLabels } from "../../../engine/api/replay.ts";
import { formatRoughSpan } from "../../i18n/span.ts";
import { laneIds } from "../../shared/view/facts.ts";
import type { Mirror } from "../../shared/view/mirror.ts";
import { hasLock } from "../stage/lock/card-model.ts";
import type { Chain } from "./model/chain.ts";
import { withCards } from "./model/client-model.ts";
import type { Hop } from "./model/hops.ts";
import type { Lanes, StackModel } from "./model/stack-model.ts";
import { type CardContent, cardContents } from "./scene/card-content.ts";
import {
  EMPTY_STORE,
  type KeyContent,
  type LogContent,
  type MemberContent,
  type StoreContent,
} from "./model/content.ts";
import { clientsHead, type ClientsHead } from "./faces/clients-head.ts";
import type { Box, HopRoute } from "./marks/geometry.ts";
import { FAULT_WORDS } from "./scene/fault-messages.ts";
import type { Counts } from "./scene/layout.ts";
import { type LinkContent, linkContents, wireContents } from "./scene/link-content.ts";
import type { Mark } from "./marks/marks.ts";
import type { Moment } from "./scene/moment.ts";
import { fencingMatters } from "./scene/resource.ts";
import { boxAt, type Cover, coverOf } from "./scene/routes.ts";

/** What a lesson adds to the picture. It brings these functions, so a live page does not load them. */
export interface Additions {
  readonly cardFooter: (scene: SceneContent, client: ProcessId, box: Box) => readonly Mark[];
  readonly keyFooter: (scene: SceneContent, key: KeyContent, box: Box) => readonly Mark[];
  /** Takes the places beside a lock's only key. */
  readonly besideKey?: (scene: SceneContent, box: Box) => readonly Mark[];
}

export interface SceneOptions {
  readonly labels?: PartLabels | undefined;
  readonly additions?: Additions;
  readonly isRaftFaded?: boolean;
  /** The logs are the subject, so two holders do not fade them. */
  readonly isAboutRaft?: boolean;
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
  /** The counter's card is open. */
  readonly hasIncident?: boolean;
  /** The text of a live run's menu of locks. */
  readonly lockName?: string;
  /** An enlarged terminal lies over the lanes. */
  readonly isRaftCovered?: boolean;
  /** The places of a queue that no key takes are left blank. */
  readonly hidesFreePlaces?: boolean;
  /** The run is live, so the picture leaves room for menus. */
  readonly hasControls?: boolean;
}

export interface SceneContent extends Moment {
  readonly labels?: PartLabels | undefined;
  readonly additions: Additions | undefined;
  readonly hasControls: boolean;
  readonly hidesFreePlaces?: boolean | undefined;
  readonly chain: Chain | null;
  readonly hops: readonly Hop[];
  /** Replaces the usual ways of all hops. */
  readonly ownRoute?: (hop: Hop) => HopRoute | null;
  /** Where the store is a table: the column that a hop changes. */
  readonly columnOf?: ((scene: SceneContent, hop: Hop) => Box) | undefined;
  readonly clock: number;
  readonly first: number;
  readonly members: readonly MemberContent[];
  readonly logs: readonly LogContent[];
  readonly links: readonly LinkContent[];
  readonly wires: readonly LinkContent[];
  /** Where each client's messages start. */
  readonly places: ReadonlyMap<ProcessId, Box>;
  /** In their places. The other clients have tiles, in the last place. */
  readonly cards: readonly CardContent[];
  readonly tiles: readonly CardContent[];
  readonly store: StoreContent;
  /** In their places, with a key that has just been deleted and the leases that have none. The last place counts the rest. */
  readonly keys: readonly KeyContent[];
  /** The lanes step back when an expiry has made two believers. A lesson can ask for that too. */
  readonly isRaftFaded: boolean;
  readonly isRaftCovered: boolean;
  /** The place of the counter's card, while that is open. */
  readonly cover: Cover | null;
  /** Null beside terminals. */
  readonly head: ClientsHead | null;
}

const FADE_LASTS: Micros = 2 * SECOND;

export function countsOf(view: Mirror, lab: LabView, { store }: StackModel, chain: Chain | null = null): Counts {
  const { deleted } = store.content(lab, chain);
  const clients = lab.clients.length;
  // A client that has left a key behind has two.
  const keys = Math.max(clients, lab.queue.length + deleted.length);
  return { members: Math.max(1, laneIds(view).length), clients, keys, hasLongNames: !hasLock(lab) };
}

export function lockContent(moment: Moment, lab: LabView, options: SceneOptions): SceneContent {
  const { view, model, layout, language } = moment;
  const showsFencing = fencingMatters(lab, model.followed !== null);
  const clients = cardContents(view, lab, model, language.lang, showsFencing);
  const cards = withCards(clients, layout.cards.length, model.marks.client);
  const tiles = clients.filter((client) => !cards.includes(client));
  const places = [...cards, ...tiles].map(({ id }, place) => [id, boxAt(layout.cards, place)] as const);
  const store = model.store.content(lab, options.chain);
  const overlap = lab.overlaps.findLast(({ to }) => to === null);
  const isOverlapNew = view.at < (overlap?.from ?? -Infinity) + FADE_LASTS;
  return {
    ...raftContent(moment, options),
    hidesFreePlaces: options.hidesFreePlaces,
    head: clientsHead(moment, options, showsFencing),
    cover: options.hasIncident ? coverOf(layout) : null,
    places: new Map(places),
    wires: wireContents(view, new Map(places.slice(0, cards.length)), layout),
    cards,
    tiles,
    store,
    keys: shownKeys(store, layout.keys.length, model.marks.key),
    ...(isOverlapNew &&
      !options.isAboutRaft &&
      overlap?.why !== "forgotten" &&
      options.chain === null &&
      view.cuts.size === 0 && { isRaftFaded: true }),
  };
}

/** The members and their logs, without any client or key. */
export function raftContent(moment: Moment, options: SceneOptions): SceneContent {
  const { view, layout } = moment;
  const { lanes } = moment.model;
  const { chain, hops, pointed = null, isRaftCovered = false, hasControls = false } = options;
  const first = firstOf(lanes, layout.log.columns, options);
  const members = lanes.members(chain).map((member) => withSync(member, moment));
  return {
    ...moment,
    additions: options.additions,
    labels: options.labels,
    hasControls,
    chain,
    hops,
    clock: options.clock ?? view.at,
    first,
    members,
    logs: lanes.logs(first, layout.log.columns),
    links: linkContents(moment, members, hops, pointed),
    places: new Map(),
    wires: [],
    cards: [],
    tiles: [],
    store: EMPTY_STORE,
    keys: [],
    isRaftCovered,
    isRaftFaded: options.isRaftFaded ?? false,
    cover: null,
    head: null,
  };
}

function withSync(member: MemberContent, { view, language }: Moment): MemberContent {
  const sync = view.slow.syncs.find(({ id }) => id === member.id);
  if (sync === undefined) return member;
  const { waitsForDisk, sendsNothing } = FAULT_WORDS[language.lang];
  const remarks = [waitsForDisk(formatRoughSpan(language, sync.to - sync.from)), sync.isSilent && sendsNothing];
  const label = [member.label, ...remarks.filter(Boolean)].join(", ");
  return { ...member, sync, label, note: null, draining: sync.isSilent ? null : member.draining };
}

/** A window at the log's end makes room for an entry that is on its way there. */
function firstOf({ last }: Lanes, columns: number, { hops, first: wanted, expectsEntry }: SceneOptions): number {
  if (wanted !== undefined && wanted + columns <= last) return wanted;
  const coming = hops.map(({ to }) => (to.is === "cell" ? to.index : 0));
  return Math.max(columns, expectsEntry ? last + 1 : last, ...coming) - columns + 1;
}

/** Where the keys outnumber the places, the first one stays, then a deleted one, and then a followed one. */
function shownKeys(store: StoreContent, places: number, marked: ReadonlySet<string>): readonly KeyContent[] {
  const { form, keys, deleted, leases } = store;
  const all = [...keys];
  for (const key of deleted) all.splice(all.filter(({ order }) => order < key.order).length, 0, key);
  if (all.length <= places) return form === "single" ? all : [...all, ...leases].slice(0, places);
  const wanted = new Set([keys[0], deleted[0], keys.find(({ id }) => marked.has(id)), ...all].filter(Boolean));
  const chosen = [...wanted].slice(0, places - 1);
  return all.filter((key) => chosen.includes(key));
}
