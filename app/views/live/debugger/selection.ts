import { create } from "zustand";
import type { ProcessId } from "../../../../engine/index.ts";

/** The client that the listing follows. Stepping a client, or clicking its card, selects it. */
export const useSelectedClient = create<ProcessId | null>(() => null);
