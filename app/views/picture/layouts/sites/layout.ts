/**
 * The layout of a described cluster. Each site has a row for its name above its lanes. Wires come down at the discs, and
 * links run below them, so the members' names stand in one column after the last disc, where no line passes.
 */
import type { TopologyView } from "../../../../../engine/index.ts";
import { clamp, rounded } from "../../marks/geometry.ts";
import type { Ruler } from "../../marks/text-fit.ts";
import {
  type Counts,
  LANE_RIM,
  type LaneLayout,
  type Layout,
  type LayoutMaker,
  layoutOf,
  logOf,
  type Room,
} from "../../scene/layout.ts";
import { laneAt } from "../../scene/routes.ts";
import type { SitedLayout } from "../../scene.ts";
import { FRAME_RIM, NAME, siteFaces } from "./faces.ts";

const SITE_HEAD = 17;
/** A lane of this height has a row for the name above that of the term. */
const TWO_ROWS_FROM = 40;
/** The room of a term as a bare number, and in words with the handle of its menu. */
const TERM = { coin: 28, worded: 80 };
/** A column of this width has room for a worded term and a note. */
const WORDED_FROM = 170;
/** The least and the most that the names' column takes, beside a term in the same row. */
const NAMES = { least: 64, most: 300 };
/** What a note needs after its term. */
const NOTE_ROOM = 70;
/** The logs keep room for one entry with its words. */
const LOG_LEAST = 96;
const GAP = 10;

/** The usual layout, unless the cluster has sites. */
export function layoutFor(topology: TopologyView, ruler: Ruler): LayoutMaker {
  if (topology.sites.length === 0) return layoutOf;
  const widest = (form: "title" | "short"): number =>
    Math.max(0, ...Object.values(topology.names).map((name) => ruler.roomFor(name[form], NAME)));
  return (room, counts): SitedLayout => {
    const framed = withSiteRows(room, counts, topology);
    const layout =
      widest("short") === 0 ? framed : withNameColumn(framed, counts, widest(framed.isPhone ? "short" : "title"));
    return { ...layout, withSites: siteFaces };
  };
}

function withSiteRows(room: Room, counts: Counts, { sites }: TopologyView): Layout {
  const added = SITE_HEAD * sites.length + FRAME_RIM;
  const usual = layoutOf({ ...room, height: room.height - added }, counts);
  const moved = <Placed extends { readonly y: number }>(placed: Placed, by: number): Placed => ({
    ...placed,
    y: placed.y + by,
  });
  const lanes = usual.lanes.map(({ box, disc, slot, cells, tail }, lane): LaneLayout => {
    const begun = sites.filter((_, i) => sites.slice(0, i).flatMap(({ members }) => members).length <= lane);
    const by = SITE_HEAD * begun.length;
    return {
      box: moved(box, by),
      disc: moved(disc, by),
      slot: moved(slot, by),
      cells: cells.map((cell) => moved(cell, by)),
      tail: moved(tail, by),
    };
  });
  const below = usual.isSide ? 0 : added;
  return {
    ...usual,
    height: usual.height + added,
    heads: { ...usual.heads, store: moved(usual.heads.store, below), raft: moved(usual.heads.raft, added) },
    keys: usual.keys.map((key) => moved(key, below)),
    lanes,
    siteHead: SITE_HEAD,
  };
}

/** The staircase grows steeper to make room. The logs give way only when it can be no steeper. */
function withNameColumn(layout: Layout, counts: Counts, wanted: number): Layout {
  const { width, laneHeight, lanes, isPhone } = layout;
  const radius = Math.min(layout.radius, isPhone ? 17 : 32);
  const hasTwoRows = laneHeight >= TWO_ROWS_FROM;
  const names = clamp(wanted, NAMES.least, NAMES.most);
  const ofTerm = isPhone ? TERM.coin + NOTE_ROOM - 10 : TERM.worded + 1.6 * NOTE_ROOM;
  const wish = hasTwoRows ? Math.max(names, ofTerm) : names + TERM.coin + (isPhone ? 0 : NOTE_ROOM);

  const firstX = radius + (isPhone ? 10 : 18);
  const steps = Math.max(1, lanes.length - 1);
  const besideStairs = firstX + radius + GAP;
  // A wire must pass the discs above its own, unless there are too many of those.
  const steepest = Math.min(radius + 4, (0.25 * width) / steps);
  const step = clamp((layout.log.x - besideStairs - wish - GAP) / steps, steepest, Math.max(steepest, 2.4 * radius));
  const x = besideStairs + step * (lanes.length - 1);
  const { tail } = laneAt(layout, 0);
  const logX = Math.min(Math.max(isPhone ? 0 : layout.log.x, x + wish + GAP), tail.x - LOG_LEAST);
  const log = logOf(logX, tail.x - logX, laneHeight, width, counts);

  const slot = hasTwoRows
    ? { x, width: logX - x >= WORDED_FROM ? TERM.worded : TERM.coin }
    : { x: Math.min(x + names + 6, logX - TERM.coin), width: TERM.coin };
  return {
    ...layout,
    radius,
    stair: { ...layout.stair, x: step },
    slotKind: hasTwoRows ? "named" : "coin",
    log,
    aroundName: ({ disc, box }) => {
      const y = box.y + box.height - 1;
      const corners = [
        { x: disc.x + radius / 2, y },
        { x: logX - 4, y },
        { x: logX - 4, y: disc.y },
        { x: logX, y: disc.y },
      ];
      return rounded([disc, ...corners], 6);
    },
    lanes: lanes.map((lane, i): LaneLayout => {
      const disc = { ...lane.disc, x: firstX + i * step };
      const left = Math.max(0, disc.x - Math.min(laneHeight / 2, radius + LANE_RIM));
      const y = disc.y - log.cell.height / 2;
      return {
        ...lane,
        box: { ...lane.box, x: left, width: width - left },
        disc,
        slot: { ...lane.slot, ...slot },
        cells: Array.from({ length: log.columns }, (_, column) => ({ x: logX + column * log.pitch, y, ...log.cell })),
      };
    }),
  };
}
