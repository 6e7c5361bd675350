import type { RunConfig } from "../../../../engine/index.ts";
import { isDescribable } from "../../../../engine/api/topology.ts";

/** Real clients know their cluster by its ports, and a user's program sets up its own servers. */
export function canDescribe({ system, etcd, lab }: RunConfig): boolean {
  if (lab === undefined) return system === "etcd" && etcd?.outside === undefined;
  return lab.source === undefined && isDescribable(lab);
}
