import type { ProcessId } from "../../../engine/index.ts";

/** False for other processes outside the cluster, such as a resource (r1) or a sentinel (s1). */
export function isClientId(id: ProcessId): boolean {
  return id.startsWith("c");
}
