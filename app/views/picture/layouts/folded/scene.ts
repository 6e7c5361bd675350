/** One moment with the servers folded. It has the faces of the usual scene, so the page and the exporter paint it alike. */
import type { LabView } from "../../../../../engine/index.ts";
import type { Lesson } from "../lesson/lesson.ts";
import type { CardContent } from "../../scene/card-content.ts";
import type { ClientsFace } from "../../faces/clients.ts";
import type { LinkContent } from "../../scene/link-content.ts";
import type { Moment } from "../../scene/moment.ts";
import { protectedResource } from "../../scene/resource.ts";
import { boxAt } from "../../scene/routes.ts";
import { type Scene, withRaft } from "../../scene.ts";
import { lockContent, type SceneContent, type SceneOptions } from "../../scene-content.ts";
import { trailOf } from "../../scene/trail-model.ts";
import { foldedCard } from "./card.ts";
import { cardFacts } from "./card-facts.ts";
import type { Details } from "./details.ts";
import type { FoldedLayout } from "./layout.ts";
import { resourceMarks } from "./resource.ts";
import { foldedRoute } from "./routes.ts";
import { foldedStore, keyPlaces } from "./store.ts";
import { stripFaces, stripTrail } from "./strip.ts";

interface FoldedMoment extends Moment {
  readonly layout: FoldedLayout;
  readonly lesson: Lesson;
  readonly details: Details;
}

/** With more members, the links would lie on top of each other, so only those that say something are drawn. */
const ALL_LINKS_MAX = 3;

export function foldedScene({ lesson, details, ...moment }: FoldedMoment, lab: LabView, options: SceneOptions): Scene {
  const { model, layout, view } = moment;
  const usual = lockContent(moment, lab, options);
  const places = keyPlaces(usual);
  // The steps of a write stand on the one entry that is shown, also once a later entry has followed it.
  const { kind, entry } = options.chain ?? {};
  const first = (kind === "write" || kind === "expiry" ? entry?.index : undefined) ?? Math.max(1, model.lanes.last);
  const isTelling = ({ look, strands }: LinkContent): boolean =>
    strands !== undefined || (look !== "idle" && look !== "down");
  const scene: SceneContent = {
    ...usual,
    layout: { ...layout, keys: places.boxes },
    keys: places.keys,
    first,
    logs: model.lanes
      .logs(first, 1)
      .map((log) => ({ ...log, cells: log.cells.map((cell) => ({ ...cell, namesTerm: false })) })),
    links: usual.members.length <= ALL_LINKS_MAX ? usual.links : usual.links.filter(isTelling),
    isRaftFaded: false,
    ownRoute: (hop) => foldedRoute(scene, hop, layout),
  };
  const resource = protectedResource(view);
  // A low picture has no room for a write between its card and the resource, so it may stand on the card's edge.
  const isWriting = ({ id }: CardContent): boolean =>
    scene.hops.some(({ kind, from }) => kind === "update" && from.is === "client" && from.id === id);
  const idleCards = scene.cards.flatMap((card, i) => (isWriting(card) ? [] : boxAt(layout.cards, i)));
  const clients: ClientsFace = {
    marks: resource && layout.resource ? resourceMarks(scene, resource, layout.resource) : [],
    menus: layout.heads.clients,
    solids: [...idleCards, ...(layout.resource ? [layout.resource] : [])],
    bracket: null,
    cards: scene.cards.map((card, i) =>
      foldedCard(scene, card, boxAt(layout.cards, i), cardFacts(scene, card, lesson, details)),
    ),
    tiles: null,
  };
  const store = foldedStore(scene, lab, places, details);
  const solids = [...clients.solids, ...store.solids];
  const trail = stripTrail(scene, trailOf(scene));
  return withRaft(scene, { clients, store }, solids, (raft) => stripFaces(scene, raft, layout.tray), trail);
}
