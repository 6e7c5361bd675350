import type { ProcessId } from "../../../engine/index.ts";

/** A client, and not what stands beside them: a resource (r1), a sentinel (s1). */
export function isClientId(id: ProcessId): boolean {
  return id.startsWith("c");
}
