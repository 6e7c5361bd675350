/**
 * The tour's picture is the folded one for a reader who knows no term yet. It has the clients and their counter, and
 * then the servers and their logs, as soon as a scene no longer hides them.
 */
import { type LabView, present } from "../../../../../engine/index.ts";
import { etcdStack } from "../../systems/etcd/stack.ts";
import { foldedRoute } from "../folded/routes.ts";
import { hopsOf } from "../../model/hops.ts";
import type { ClientsFace } from "../../faces/clients.ts";
import { boxAt } from "../../scene/routes.ts";
import { HIDDEN, type RaftFaces, withRaft } from "../../scene.ts";
import { countsOf, lockContent, type SceneContent } from "../../scene-content.ts";
import { replayedCause, type SceneMaker } from "../../replayed-scene.ts";
import { tourCard } from "./card.ts";
import { counterMarks } from "./counter.ts";
import { tourHops } from "./hops.ts";
import { tourLayout } from "./layout.ts";
import { TOUR_MESSAGES } from "./messages.ts";
import { serverFaces } from "./servers.ts";

export const tourScenes: SceneMaker = (moment, room, language, ruler) => {
  const hides = moment.scene?.hides ?? [];
  const hasServers = !hides.includes("servers");
  const hasLogs = hasServers && !hides.includes("logs");
  const { view, model: whole, options } = replayedCause(etcdStack, moment, language);
  const lab: LabView = present(view.lab, "lock clients");
  const resource = present(lab.resource, "a counter");
  const layout = tourLayout(room, countsOf(view, lab, whole), hasServers);
  const title = hasServers ? [TOUR_MESSAGES[language.lang].servers] : [];
  const model = { ...whole, lanes: { ...whole.lanes, title }, steps: [] };
  const writes = hopsOf(view).filter(({ kind }) => kind === "update");
  const others = hasLogs ? options.hops.filter(({ kind }) => kind !== "update") : [];
  const hops = tourHops(view, [...others, ...writes], language.lang);
  const usual = lockContent({ view, model, layout, language, ruler }, lab, {
    ...options,
    hops,
    chain: null,
    hasIncident: false,
  });
  const scene: SceneContent = {
    ...usual,
    logs: [],
    links: hasServers ? usual.links.map((link) => ({ ...link, hasHeartbeats: false })) : [],
    // A client connects again by itself when it next needs a server.
    wires: hasServers ? usual.wires.filter(({ look }) => look !== "broken") : [],
    isRaftFaded: false,
    ownRoute: (hop) => foldedRoute(scene, hop, layout),
  };
  const counter = present(layout.resource, "a place for the counter");
  const clients: ClientsFace = {
    marks: counterMarks(scene, resource, counter),
    menus: layout.heads.clients,
    solids: [counter],
    bracket: null,
    cards: scene.cards.map((card, i) => tourCard(scene, card, boxAt(layout.cards, i), lab)),
    tiles: null,
  };
  const servers = (raft: RaftFaces): RaftFaces =>
    hasServers ? serverFaces(scene, raft, layout.tray, hasLogs) : HIDDEN;
  return { scene: withRaft(scene, { clients, store: null }, clients.solids, servers), incident: null };
};
