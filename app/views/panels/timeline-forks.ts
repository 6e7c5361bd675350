/** Splits the timeline's leader lane during a partition, with the largest side below and the rest above. */
import type { Micros, Note } from "../../../engine/index.ts";
import type { LeaderBand } from "./timeline-scale.ts";

export interface PartitionSpan {
  readonly from: Micros;
  readonly to: Micros;
  readonly above: readonly string[];
}

export type Piece = LeaderBand & { readonly side?: "above" | "below" };

export function forksOf(faults: readonly Note[], members: readonly string[], end: Micros): readonly PartitionSpan[] {
  const changes: Omit<PartitionSpan, "to">[] = [];
  for (const note of faults) {
    const above = aboveAfter(note, changes.at(-1)?.above ?? [], members);
    if (above !== null) changes.push({ from: note.at, above });
  }
  return changes.flatMap((change, i) =>
    change.above.length === 0 ? [] : { ...change, to: changes[i + 1]?.from ?? end },
  );
}

/** Returns null for a note that does not change the partition. */
function aboveAfter({ what, process, figures }: Note, above: readonly string[], members: readonly string[]) {
  const named = [process, figures["from"], figures["to"]].filter((id) => typeof id === "string");
  if (!named.every((id) => members.includes(id))) return null;
  if (what === "cut-off") return [...above, ...named];
  if (what === "mended-off") return above.filter((id) => id !== process);
  if (what !== "partitioned") return /^(healed|mended)/.test(what) ? [] : null;
  const sides = String(figures["groups"])
    .split(" | ")
    .map((side) => side.split(" "));
  return sides
    .toSorted((a, b) => a.length - b.length)
    .slice(0, -1)
    .flat();
}

/** Splits a leadership interval where the lane forks or joins. */
export function piecesOf(band: LeaderBand, forks: readonly PartitionSpan[]): readonly Piece[] {
  const inside = forks.flatMap(({ from, to }) => [from, to]).filter((at) => at > band.from && at < band.to);
  const starts = [...new Set([band.from, ...inside])];
  return starts.map((from, i): Piece => {
    const fork = forks.find((one) => one.from <= from && from < one.to);
    const piece = { ...band, from, to: starts[i + 1] ?? band.to };
    return fork === undefined ? piece : { ...piece, side: fork.above.includes(band.leader ?? "") ? "above" : "below" };
  });
}
