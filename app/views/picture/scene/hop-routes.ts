/** Turns a hop's anchors into a path through a scene. Its token and its trail both follow that path. */
import { linked, type ProcessId } from "../../../../engine/index.ts";
import { laneIds, runsRaft } from "../../../shared/view/facts.ts";
import { type Anchor, type Hop, legsOf } from "../model/hops.ts";
import {
  along,
  centreOf,
  clamp,
  type HopRoute,
  lengthOf,
  type Path,
  type Point,
  rounded,
  type Route,
} from "../marks/geometry.ts";
import { applyOf, boxAt, copyOf, countOf, laneAt, linkOf, wireOf } from "./routes.ts";
import type { SceneContent } from "../scene-content.ts";

const laneOf = ({ view }: SceneContent, id: ProcessId | undefined): number =>
  laneIds(view).findIndex((one) => one === id);

/** The route from a client to a member, or between two members. Null if either is not in the picture. */
export function routeBetween(scene: SceneContent, from: ProcessId, to: ProcessId): Route | null {
  const { layout, places, wires } = scene;
  const start = laneOf(scene, from);
  const end = laneOf(scene, to);
  if (end < 0) {
    const back = start < 0 ? null : routeBetween(scene, to, from);
    return back && { ...back, path: back.path.toReversed() };
  }
  if (start === end) return { path: [laneAt(layout, end).disc], breakAt: laneAt(layout, end).disc };
  if (start >= 0) return linkOf(layout, start, end);
  const wire = wires.find(({ id }) => id === `${from} ${to}`);
  if (wire !== undefined) return { ...wire, path: wire.from === from ? wire.path : wire.path.toReversed() };
  const place = places.get(from);
  return place === undefined ? null : wireOf(layout, place, end);
}

export function routeOf(scene: SceneContent, hop: Hop): HopRoute | null {
  const { from, to } = hop;
  if (scene.ownRoute) return scene.ownRoute(hop);
  if (to.is === "resource") return "id" in from ? toResource(scene, from.id) : null;
  if (from.is === "store") return to.is === "cell" ? fromStore(scene, hop, to) : null;
  if (to.is === "store") {
    const member = scene.model.store.member ?? from.id;
    // Without a shared log, a write changes only the store of its own server.
    if (member !== from.id && !runsRaft(scene.view)) return null;
    return from.is === "cell" && laneOf(scene, member) >= 0 ? { path: toStore(scene, hop, member, from.index) } : null;
  }
  const route = from.is === "cell" && to.is !== "client" ? withinLog(scene, from, to) : overNetwork(scene, from, to);
  if (route === null) return null;
  return linked(scene.view.cuts, from.id, to.id) ? { path: route.path } : route;
}

/** Where the line of a copy that does not arrive ends, whether or not its link is cut. */
export function copyBreakOf(scene: SceneContent, { from, to }: Hop, { path, breakAt }: HopRoute): Point {
  const isInLog = from.is === "cell" && to.is === "cell" && !scene.ownRoute;
  return breakAt ?? (isInLog ? withinLog(scene, from, to)?.breakAt : undefined) ?? along(path, lengthOf(path) / 2);
}

/** A write leaves through the top of its card, and follows the heading to the counter. */
function toResource({ places, head }: SceneContent, client: ProcessId): HopRoute | null {
  const card = places.get(client);
  if (card === undefined || !head?.chip) return null;
  const { box } = head.chip;
  const start = { x: card.x + 0.75 * card.width, y: card.y + card.height / 2 };
  const end = { x: clamp(start.x, box.x, box.x + box.width / 2), y: centreOf(box).y };
  return { path: rounded([start, { x: start.x, y: end.y }, end], 40) };
}

type Placed = Exclude<Anchor, { is: "store" }>;

function withinLog(scene: SceneContent, from: Placed & { is: "cell" }, to: Placed): Route | null {
  const { layout, logs, first } = scene;
  const start = laneOf(scene, from.id);
  const end = laneOf(scene, to.id);
  if (start < 0 || end < 0 || start === end) return null;
  if (layout.lines) return linkOf(layout, start, end);
  const column = from.index - first;
  const isLast = logs.every(({ filled }) => filled <= column + 1);
  if (to.is === "cell") return copyOf(layout, start, end, column, isLast);
  const cell = centreOf(boxAt(laneAt(layout, start).cells, column));
  const count = centreOf(countOf(layout, end, logs[end]?.filled ?? 0));
  const path = rounded([cell, { x: count.x, y: cell.y }, count], 24);
  return { path, breakAt: { x: count.x, y: (cell.y + count.y) / 2 } };
}

/** Along a wire or a link, and along the lane to or from a cell. */
function overNetwork(scene: SceneContent, from: Placed, to: Placed): Route | null {
  const { layout, first } = scene;
  const route = routeBetween(scene, from.id, to.id);
  if (route === null) return null;
  const toCell = (anchor: Placed): Point[] => {
    if (anchor.is !== "cell") return [];
    const lane = laneAt(layout, laneOf(scene, anchor.id));
    return [...(layout.aroundName?.(lane) ?? []), centreOf(boxAt(lane.cells, anchor.index - first))];
  };
  return { ...route, path: [...toCell(from).reverse(), ...route.path, ...toCell(to)] };
}

/** An expiry begins in the leader's store. While another member's store is shown, it starts at the leader itself. */
function fromStore(scene: SceneContent, hop: Hop, cell: Anchor & { is: "cell" }): HopRoute | null {
  const { id, index } = cell;
  if (scene.model.store.member === id) return { path: toStore(scene, hop, id, index).toReversed() };
  const route = overNetwork(scene, { is: "member", id }, cell);
  return route && { path: route.path };
}

function toStore(scene: SceneContent, hop: Hop, member: ProcessId, index: number): Path {
  const column = hop.to.is === "store" && scene.columnOf?.(scene, hop);
  return applyOf(
    column ? { ...scene.layout, keys: [column] } : scene.layout,
    Math.max(0, laneOf(scene, member)),
    index - scene.first,
    placeOfKey(scene, hop),
    hop.from.is === "store" ? "beside" : "usual",
  );
}

export function placeOfKey({ view, keys, store, model }: SceneContent, hop: Hop): number {
  if (store.form === "single" || view.lab === null) return 0;
  const changed = model.store.changedBy(legsOf(view).filter(({ chain }) => chain === hop.chain));
  const place = keys.findIndex(({ id }) => id === changed.id);
  return place >= 0 ? place : store.keys.filter(({ order }) => order < changed.order).length;
}
