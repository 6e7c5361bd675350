/** Describes the sides of a partition, for both the stage and exported images. */
import { isQuorum, type Micros, type ProcessId } from "../../../../../engine/index.ts";
import { confAt, partitionsOf, type Replay, serversAt } from "../../../../../engine/replay.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { Ring } from "../ring.ts";
import { CLUSTER_MESSAGES } from "./messages.ts";

export interface Side {
  readonly ids: readonly ProcessId[];
  /** The number of its voters that are running. */
  readonly count: number;
  readonly hasQuorum: boolean;
  readonly label: string;
}

/** The width of a side's background, relative to a server. */
export const BACKGROUND_SCALE = 1.16;

/** In the order of their first members. Empty if the cluster is connected. */
export function sidesAt(replay: Replay, at: Micros, lang: Lang): Side[] {
  const conf = confAt(replay, at);
  const voters = [...new Set([...conf.voters, ...conf.votersOutgoing])];
  const sides = groupsAt(replay, at).map((side) => {
    const isHere = (voter: ProcessId): boolean =>
      side.some(({ id, liveness }) => id === voter && liveness === "running");
    const [count, hasQuorum] = [voters.filter(isHere).length, isQuorum(conf, isHere)];
    const label = CLUSTER_MESSAGES[lang].side(count, voters.length, hasQuorum);
    return { ids: side.map(({ id }) => id), count, hasQuorum, label };
  });
  return sides.length < 2 ? [] : sides;
}

function groupsAt(replay: Replay, at: Micros) {
  return partitionsOf(replay, at)
    .map((side) => side.toSorted((a, b) => a.place - b.place))
    .toSorted(([a], [b]) => (a?.place ?? 0) - (b?.place ?? 0));
}

/** The servers' order on the ring. They keep their places unless the backgrounds of two sides would cross. */
export function ringOrder(replay: Replay, at: Micros): ProcessId[] {
  const ids = serversAt(replay, at).map(({ id }) => id);
  const groups = groupsAt(replay, at).map((side) => side.map(({ id }) => id));
  const sides = ids.map((id) => groups.findIndex((group) => group.includes(id)));
  const borders = sides.filter((side, i) => side !== sides.at(i - 1)).length;
  return borders > groups.length ? groups.flat() : ids;
}

/** The polygon through a side's servers, as an SVG path. A wide stroke makes it their background. */
export function outlineOf({ ids }: Side, ring: Ring): string {
  const points = ids.map((id) => ring.placeOf(id));
  return `M${points.map(({ x, y }) => `${x} ${y}`).join("L")}Z`;
}

/**
 * The labels from left to right. They stand below the ring. Of two sides, one without a server down there is labelled
 * in an upper corner. Of more sides, those with the same label share it.
 */
export function sideLabels(sides: readonly Side[], ring: Ring) {
  const top = ring.placeOf(sides[0]?.ids[0] ?? "").x;
  const labels = sides
    .filter(({ count }) => count > 0)
    .map(({ ids, label, hasQuorum }) => {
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
