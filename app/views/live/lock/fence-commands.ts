import type { Command, ResourceView } from "../../../../engine/index.ts";

/** @param fencing one of `FENCINGS` */
export const chooseFencing = ({ id }: ResourceView, fencing: string): Command => ({
  type: "fence",
  process: id,
  on: fencing !== "off",
  reads: fencing === "reads",
});

export const toggleFencing = ({ id, fenced }: ResourceView): Command => ({ type: "fence", process: id, on: !fenced });
