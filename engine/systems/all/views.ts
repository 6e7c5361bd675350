/** The system-specific parts of the view, as types for the page. */
import type { PartId } from "../../trace/part.ts";

export {
  comparisonText,
  fieldOf,
  fieldText,
  KEYS_LISTED,
  KEYS_SEARCHED,
  KEYS_SHOWN,
  ENTRY_STAGES,
  entryId,
  ownerOfKey,
  isBlockingCall,
  watchCovers,
} from "../etcd/view.ts";
export type * from "../etcd/view.ts";

export const NO_PARTS: Readonly<Record<PartId, null>> = { etcd: null, lab: null };
