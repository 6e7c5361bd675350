/** Places the sides of a partition on a story's ring, for both the stage and exported images. */
import { type ClusterState, type ProcessId, sidesOf } from "../../../../../engine/index.ts";
import type { SideModel } from "../../../stage/cluster/model.ts";
import type { Ring } from "../ring.ts";

/** The width of a side's background, relative to a server. */
export const BACKGROUND_SCALE = 1.16;

/** The servers' order on the ring. They keep their places unless the backgrounds of two sides would cross. */
export function ringOrder({ members, cuts }: ClusterState): ProcessId[] {
  const ids = members.map(({ id }) => id);
  const groups = sidesOf(ids, cuts);
  const sides = ids.map((id) => groups.findIndex((group) => group.includes(id)));
  const borders = sides.filter((side, i) => side !== sides.at(i - 1)).length;
  return borders > groups.length ? groups.flat() : ids;
}

/** The polygon through a side's servers, as an SVG path. A wide stroke makes it their background. */
export function outlineOf({ ids }: SideModel, ring: Ring): string {
  const points = ids.map((id) => ring.placeOf(id));
  return `M${points.map(({ x, y }) => `${x} ${y}`).join("L")}Z`;
}

/**
 * The labels from left to right. They stand below the ring. Of two sides, one without a server down there is labelled
 * in an upper corner. Of more sides, those with the same label share it.
 */
export function sideLabels(sides: readonly SideModel[], ring: Ring) {
  const top = ring.placeOf(sides[0]?.ids[0] ?? "").x;
  const labels = sides
    .filter(({ count }) => count > 0)
    .map(({ ids, label, hasQuorum = false }) => {
      const x = ids.reduce((sum, id) => sum + ring.placeOf(id).x, 0) / ids.length;
      const isHigh = sides.length === 2 && ids.every((id) => ring.placeOf(id).y < ring.middle);
      return { label, hasQuorum, x, corner: isHigh ? (x < top - 1 ? "left" : "right") : undefined };
    })
    .toSorted((a, b) => a.x - b.x);
  if (labels.length <= 2) return labels;
  return [...new Map(labels.map((one) => [one.label, one])).values()].map((one) => {
    const { length } = labels.filter(({ label }) => label === one.label);
    return length === 1 ? one : { ...one, label: `${one.label} (×${length})` };
  });
}
