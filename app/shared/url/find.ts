/** The URL parameter `find`, which opens the search for a failure and names its fencing. */
import { type Fencing, fencingOf } from "../../../engine/api/lock-labs.ts";
import type { ResourceView } from "../../../engine/index.ts";

export const findValueOf = (fencing: Fencing): string => (fencing === "reads" ? "" : fencing);

/** The search replaces a file with the counter. A fenced file checks every request, so that counter does too. */
export function searchedFencing(resource: ResourceView | null | undefined): Fencing {
  if (resource?.counter) return fencingOf(resource);
  return resource?.fenced === false ? "off" : "reads";
}
