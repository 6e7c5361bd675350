/** Places the servers of an exported image as the screen does, and draws the sides of a partition behind them. */
import { sideModels } from "../../../views/stage/cluster/model.ts";
import { serversAt, clusterAt } from "../../../../engine/replay.ts";
import { path, type Rect, rect, type Shapes, stroke } from "../../../shared/draw/svg.ts";
import { layoutRing } from "../../../views/live/cluster/geometry.ts";
import { layoutSplit } from "../../../views/live/cluster/split-layout.ts";
import { BACKGROUND_SCALE, outlineOf, ringOrder, sideLabels } from "../../../views/story/stage/cluster/partition.ts";
import { type Ring, ringAt, ringOf } from "../../../views/story/stage/ring.ts";
import type { ReplayFrame } from "../../../views/story/stage/server-state.ts";
import type { DrawStyle } from "./style.ts";
import { text, widthOf, wrap } from "./text.ts";

/** Positions are relative to the box's top left corner. */
export interface DrawnRing {
  readonly ring: Ring;
  /** The radius of a server's circle. */
  readonly radius: number;
  /** The sides of a partition. Null if the cut links have to show it. */
  readonly areas: Shapes;
  /** The room that the sides' labels take. */
  readonly labels: readonly Rect[];
}

const LABEL = { size: 11, bold: true } as const;
const LABEL_HEIGHT = 16;
/** The size of the sandbox's ring on a laptop. A side's arrangement depends on its proportions. */
const SANDBOX_RING = { width: 410, height: 450, scale: 1 };

/** The ring of a story's stage. */
export function storyRing(style: DrawStyle, { replay, at }: ReplayFrame, box: Rect): DrawnRing {
  const cluster = clusterAt(replay, at);
  const [sides, ids] = [sideModels(cluster, style.strings), ringOrder(cluster)];
  const inside = {
    width: box.width - 56,
    height: box.height - 15 - (sides.length > 2 ? 34 : sides.length > 0 ? 18 : 0),
  };
  const plain = ringOf(ids, inside, true);
  const shifted = ids.map((id) => [id, { x: plain.placeOf(id).x + 28, y: plain.placeOf(id).y + 5 }] as const);
  const ring = ringAt(new Map(shifted), plain.radius, { ...inside, width: inside.width + 28 });
  const radius = ring.radius * ([4, 5].includes(ids.length) ? 1.2 : 1);
  const fillOf = (hasQuorum = false): string => (hasQuorum ? style["keeping-wash"] : style.line);
  const all = sideLabels(sides, ring).map((one) => ({ ...one, width: widthOf(one.label, LABEL) + 12 }));
  const below = all.filter(({ corner }) => corner === undefined);
  const rows = [below.slice(0, 2), below.slice(2)];
  const labels = all.map((one) => {
    const { corner, width } = one;
    const place = { x: corner === "left" ? 0 : box.width - width, y: -6 };
    const row = rows.findIndex((items) => items.includes(one));
    const items = rows[row] ?? [];
    const sum = (some: typeof items): number => some.reduce((total, item) => total + item.width + 6, 0);
    const x = (box.width - sum(items)) / 2 + sum(items.slice(0, items.indexOf(one)));
    const y = inside.height + 20 + row * (LABEL_HEIGHT + 2);
    return { ...one, ...(corner === undefined ? { x, y } : place), height: LABEL_HEIGHT };
  });
  const areas = sides.length > 0 && [
    sides.map((side) =>
      path(outlineOf(side, ring), {
        ...stroke(fillOf(side.hasQuorum), 2 * Math.max(BACKGROUND_SCALE * ring.radius, radius + 3)),
        fill: fillOf(side.hasQuorum),
        "stroke-linecap": "round",
        "stroke-linejoin": "round",
      }),
    ),
    labels.map((one) => [
      rect(one, 8, fillOf(one.hasQuorum)),
      text(one.label, one.x + one.width / 2, one.y + one.height / 2, { ...LABEL, fill: style.ink, anchor: "middle" }),
    ]),
  ];
  return { ring, radius, areas: areas || null, labels };
}

/** The sandbox's ring, in which each side of a partition has an area of its own, the smallest first. */
export function sandboxRing(style: DrawStyle, { replay, at }: ReplayFrame, { width, height }: Rect): DrawnRing {
  const scale = 0.85;
  const sides = sideModels(clusterAt(replay, at), style.strings).toSorted((a, b) => a.ids.length - b.ids.length);
  const ids = serversAt(replay, at).map(({ id }) => id);
  const groups = sides.map((side) => side.ids);
  const onScreen = layoutSplit(layoutRing(ids, [], SANDBOX_RING), groups);
  const { places, disc, grounds } = layoutSplit(layoutRing(ids, [], { width, height, scale }), groups, onScreen);
  const radius = disc + 8 * scale;
  const labelled = grounds.map((ground, i) => {
    const { label = "", hasQuorum = false } = sides[i] ?? {};
    const type = { ...LABEL, fill: style.ink, room: ground.width - 12 };
    const lines = wrap(label, type);
    return {
      room: { ...ground, height: 6 + 13 * lines.length },
      shapes: [
        rect(
          ground,
          8,
          hasQuorum ? style["keeping-wash"] : style.sunk,
          stroke(style["line-strong"], 1, !hasQuorum && "4 3"),
        ),
        lines.map((line, n) => text(line, ground.x + 6, ground.y + 11 + 13 * n, type)),
      ],
    };
  });
  return {
    ring: ringAt(places, radius, { width, height }),
    radius,
    areas: grounds.length > 0 ? labelled.map(({ shapes }) => shapes) : null,
    labels: labelled.map(({ room }) => room),
  };
}
