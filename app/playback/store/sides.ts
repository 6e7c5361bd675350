import { type ProcessId, sidesOf as connected } from "../../../engine/index.ts";
import { memoized } from "../../shared/memoized.ts";
import type { Mirror } from "../../shared/view/mirror.ts";

export type Sides = readonly (readonly ProcessId[])[];

const known = memoized((cuts: Mirror["cuts"]) =>
  memoized((ids: Mirror["memberIds"]): Sides => connected(ids, cuts).sort((a, b) => a.length - b.length)),
);

/** The sides of a network partition, the smallest first. Empty if the cluster is connected. */
export const sidesOf = ({ memberIds, cuts }: Pick<Mirror, "memberIds" | "cuts">): Sides => known(cuts)(memberIds);
