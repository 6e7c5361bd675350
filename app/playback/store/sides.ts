import { linkKey, type ProcessId } from "../../../engine/index.ts";
import type { Mirror } from "./mirror.ts";

export type Sides = readonly (readonly ProcessId[])[];

const WHOLE: Sides = [];
const known = new WeakMap<Mirror["cuts"], { readonly memberIds: Mirror["memberIds"]; readonly sides: Sides }>();

/** The sides of a network partition, the smallest first. Empty if the cluster is connected. */
export function sidesOf({ memberIds, cuts }: Pick<Mirror, "memberIds" | "cuts">): Sides {
  if (cuts.size === 0) return WHOLE;
  const last = known.get(cuts);
  if (last?.memberIds === memberIds) return last.sides;
  const isCut = (from: ProcessId, to: ProcessId): boolean => cuts.has(linkKey({ from, to }));
  const groups = groupsOf(memberIds, (a, b) => !isCut(a, b) || !isCut(b, a));
  const sides = groups.length < 2 ? WHOLE : groups.toSorted((a, b) => a.length - b.length);
  known.set(cuts, { memberIds, sides });
  return sides;
}

/** The connected components. Each keeps the order of `ids`. */
export function groupsOf(ids: readonly ProcessId[], linked: (a: ProcessId, b: ProcessId) => boolean): Sides {
  const groups: ProcessId[][] = [];
  for (const id of ids) {
    if (groups.some((group) => group.includes(id))) continue;
    const found = new Set([id]);
    for (const from of found) for (const to of ids) if (linked(from, to)) found.add(to);
    groups.push(ids.filter((one) => found.has(one)));
  }
  return groups;
}
