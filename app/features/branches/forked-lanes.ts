/** Merges the timeline lanes of two branches, and finds where each lane diverges. */
import { range } from "d3-array";
import { type Both, both, type Micros } from "../../../engine/index.ts";
import type { ForkComparison } from "../../../engine/api/replay.ts";
import { replayLanes } from "../../views/story/timeline/replay-lanes.ts";
import type { LaneBand } from "../../shared/draw/lanes.ts";
import type { BranchStrings } from "./messages.ts";

export interface ForkedLane {
  readonly name: string;
  readonly bands: Both<readonly LaneBand[]>;
  /** Null if the lane never diverges. */
  readonly forksAt: Micros | null;
}

/** The number of times at which a lease's remaining time is compared. */
const LEASE_SAMPLES = 200;

export function forkedLanes({ replays, to }: ForkComparison, strings: BranchStrings): ForkedLane[] {
  const lanes = both(replays, (replay) => replayLanes(replay, strings.lang));
  return [...new Set(lanes.flat().map(({ name }) => name))].map((name) => {
    const bands = both(lanes, (all) => all.filter((lane) => lane.name === name).flatMap((lane) => lane.bands));
    const forksAt = Math.min(agreeUntil(bands[0], bands[1]), agreeUntil(bands[1], bands[0]));
    return { name, bands, forksAt: forksAt < to ? forksAt : null };
  });
}

const keyOf = ({ kind, from, label }: LaneBand): string => `${kind} ${from} ${label}`;

function agreeUntil(bands: readonly LaneBand[], others: readonly LaneBand[]): Micros {
  const twins = new Map(others.map((band) => [keyOf(band), band]));
  return bands.reduce(
    (first, band) => Math.min(first, divergesAt(band, twins.get(keyOf(band)))),
    Number.POSITIVE_INFINITY,
  );
}

function divergesAt({ from, to, fill }: LaneBand, twin: LaneBand | undefined): Micros {
  if (twin === undefined) return from;
  const end = Math.min(to, twin.to);
  const drained =
    fill &&
    range(from, end, Math.ceil((end - from) / LEASE_SAMPLES)).find(
      (at) => Math.abs(fill.levelAt(at) - (twin.fill?.levelAt(at) ?? 0)) > 0.05,
    );
  return drained ?? (to === twin.to ? Number.POSITIVE_INFINITY : end);
}

/** The lanes as table rows. `side` is null for a band that both branches have. */
export function rowsOf(lanes: readonly ForkedLane[]) {
  return lanes.flatMap(({ name, bands }) => {
    const ends = both(bands, (all) => new Map(all.map((band) => [keyOf(band), band.to])));
    const isShared = (band: LaneBand): boolean => ends.every((end) => end.get(keyOf(band)) === band.to);
    const own = both(bands, (all, side) =>
      all.filter((band) => !isShared(band)).map((band) => ({ ...band, name, side })),
    );
    const shared = bands[0].filter(isShared).map((band) => ({ ...band, name, side: null }));
    return [...shared, ...own.flat()].toSorted((a, b) => a.from - b.from);
  });
}
