import { type ProcessId, sidesOf as connected } from "../../../engine/index.ts";
import type { Mirror } from "./mirror.ts";

export type Sides = readonly (readonly ProcessId[])[];

const WHOLE: Sides = [];
const known = new WeakMap<Mirror["cuts"], { readonly memberIds: Mirror["memberIds"]; readonly sides: Sides }>();

/** The sides of a network partition, the smallest first. Empty if the cluster is connected. */
export function sidesOf({ memberIds, cuts }: Pick<Mirror, "memberIds" | "cuts">): Sides {
  if (cuts.size === 0) return WHOLE;
  const last = known.get(cuts);
  if (last?.memberIds === memberIds) return last.sides;
  const groups = connected(memberIds, cuts);
  const sides = groups.length < 2 ? WHOLE : groups.toSorted((a, b) => a.length - b.length);
  known.set(cuts, { memberIds, sides });
  return sides;
}
