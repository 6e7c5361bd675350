/** The lines of the folded layout. An entry has no place on a member, so everything travels between the discs. */
import { linked, type ProcessId } from "../../../../../engine/index.ts";
import { laneIds } from "../../../../shared/view/facts.ts";
import type { Hop } from "../../model/hops.ts";
import {
  type Box,
  centreOf,
  clamp,
  type HopRoute,
  mix,
  type Path,
  type Point,
  rounded,
  upright,
} from "../../marks/geometry.ts";
import { placeOfKey, routeBetween } from "../../scene/hop-routes.ts";
import type { Layout, OwnLines } from "../../scene/layout.ts";
import { boxAt } from "../../scene/routes.ts";
import type { SceneContent } from "../../scene-content.ts";

interface Strip extends Pick<Layout, "lanes" | "radius" | "stair"> {
  readonly tray: Box;
  readonly resource: Box | null;
}

/** A line leaves a card or enters a key at least this far from its corner. */
const CORNER = 22;

export function stripLines({ lanes, radius, stair, tray }: Strip): OwnLines {
  const discOf = (lane: number): Point => lanes[lane]?.disc ?? centreOf(tray);
  return {
    // A link hangs under its two discs, and a longer one hangs lower.
    linkOf(from, to) {
      const isNear = Math.abs(from - to) === 1;
      const shift = Math.sign(to - from) * (isNear ? 5 : -3);
      const start = { ...discOf(from), x: discOf(from).x + shift };
      const end = { ...discOf(to), x: discOf(to).x - shift };
      const y = start.y + radius + (isNear ? 5 : 9);
      const path = rounded([start, { ...start, y }, { ...end, y }, end], 9);
      // A break in the middle of a long link would hang under a third disc.
      return { path, breakAt: { x: isNear ? mix(start.x, end.x, 0.5) : Math.min(start.x, end.x) + 0.75 * stair.x, y } };
    },
    wireOf(card, lane, nudge) {
      const end = { ...discOf(lane), x: discOf(lane).x + nudge };
      const start = { x: clamp(end.x, card.x + CORNER, card.x + card.width - CORNER), y: card.y + card.height };
      const path = [...upright(start, { ...end, y: tray.y }), end];
      return { path, breakAt: { x: mix(start.x, end.x, 0.5), y: mix(start.y, tray.y, 0.7) } };
    },
  };
}

/** From a client's card to the resource. */
export function writePath(card: Box, resource: Box): Path {
  const middle = centreOf(card);
  const isLeft = middle.x < centreOf(resource).x;
  const door = { x: isLeft ? resource.x : resource.x + resource.width, y: centreOf(resource).y };
  if (card.y === resource.y) return [{ x: isLeft ? card.x + card.width : card.x, y: door.y }, door];
  const start = { x: middle.x, y: card.y };
  const isUnder = Math.abs(middle.x - centreOf(resource).x) < resource.width / 2 + CORNER;
  if (!isUnder) return rounded([start, { ...start, y: door.y }, door], 16);
  const x = clamp(middle.x, resource.x + CORNER / 2, resource.x + resource.width - CORNER / 2);
  return [
    { x, y: card.y },
    { x, y: resource.y + resource.height },
  ];
}

export function foldedRoute(scene: SceneContent, hop: Hop, strip: Strip): HopRoute | null {
  const { from, to } = hop;
  if (to.is === "store") return from.is === "cell" ? toKey(scene, hop, from.id, strip) : null;
  if (from.is === "store") {
    const back = toKey(scene, hop, to.id, strip);
    return back && { path: back.path.toReversed() };
  }
  if (to.is === "resource") {
    const card = scene.places.get(from.id);
    return card && strip.resource ? { path: writePath(card, strip.resource) } : null;
  }
  const route = from.id === to.id ? null : routeBetween(scene, from.id, to.id);
  return route && linked(scene.view.cuts, from.id, to.id) ? { path: route.path } : route;
}

/** Null for any member but the one whose store is shown. Like a disc, the key covers the end of the path. */
function toKey(scene: SceneContent, hop: Hop, member: ProcessId, { lanes, radius }: Strip): HopRoute | null {
  const disc = lanes[laneIds(scene.view).indexOf(member)]?.disc;
  if (disc === undefined || member !== scene.model.store.member) return null;
  const key = boxAt(scene.layout.keys, placeOfKey(scene, hop));
  // The holder's tab stands at the key's left.
  const x = clamp(disc.x, key.x + key.width / 2, key.x + key.width - CORNER);
  const y = mix(disc.y + radius, key.y, 0.6);
  return { path: rounded([disc, { ...disc, y }, { x, y }, { x, y: key.y + radius + 3 }], 8) };
}
