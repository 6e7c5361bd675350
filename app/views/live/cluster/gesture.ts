/** Interprets a path drawn on the stage as a partition, or as cutting or healing links. */
import { type Command, type LinkEnds, linkKey, type ProcessId } from "../../../../engine/index.ts";
import type { Sides } from "../../../playback/store/sides.ts";
import { type Pair, type NodePosition, type Point, pairsOf } from "./geometry.ts";
import { closedLoop, crossedLinks, lassoGroups } from "./paths.ts";

export type Gesture =
  | { readonly is: "nothing" }
  | { readonly is: "split"; readonly inside: readonly ProcessId[]; readonly outside: readonly ProcessId[] }
  | { readonly is: "cut" | "mend"; readonly pairs: readonly Pair[] };

const CLOSE_REACH = 36;

const bothWays = (pairs: readonly Pair[]): readonly LinkEnds[] =>
  pairs.flatMap(({ a, b }) => [
    { from: a as ProcessId, to: b as ProcessId },
    { from: b as ProcessId, to: a as ProcessId },
  ]);

export function gestureOf(
  path: readonly Point[],
  members: readonly ProcessId[],
  places: ReadonlyMap<string, NodePosition>,
  cuts: ReadonlySet<string>,
): Gesture {
  const loop = closedLoop(path, CLOSE_REACH);
  const groups = loop === null ? null : lassoGroups(loop, members, places);
  if (groups !== null)
    return { is: "split", inside: groups[0] as readonly ProcessId[], outside: groups[1] as readonly ProcessId[] };
  const pairs = crossedLinks(path, pairsOf(members), places);
  if (pairs.length === 0) return { is: "nothing" };
  const allCut = bothWays(pairs).every((link) => cuts.has(linkKey(link)));
  return { is: allCut ? "mend" : "cut", pairs };
}

/** Makes `inside` a side of its own. The other members keep their sides, so an earlier partition stays. */
function splitOff(inside: readonly ProcessId[], sides: Sides): Sides {
  const rest = sides.map((side) => side.filter((id) => !inside.includes(id)));
  return [inside, ...rest.filter((side) => side.length > 0)];
}

/** @param sides the sides of the current partition, if any */
export function commandOf(meaning: Gesture, sides: Sides = []): Command | null {
  switch (meaning.is) {
    case "nothing":
      return null;
    case "split":
      return { type: "partition", groups: splitOff(meaning.inside, sides.length > 0 ? sides : [meaning.outside]) };
    default:
      return { type: meaning.is, links: bothWays(meaning.pairs) };
  }
}
